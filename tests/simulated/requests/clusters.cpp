#include "tests/simulated/requests/clusters.hpp"

#include "conf/cluster/cluster_file.hpp"
#include "conf/keys.hpp"
#include "transport/endpoint.hpp"

#include <fmt/format.h>

#include <stdexcept>

namespace troupe::sim::request_matrix {

static constexpr std::string_view common_sections = R"(
[cluster]
name = "matrix"
stickiness = 100

[resource.fs]
agent = "ocf:troupe:simulated"
monitor = { interval = "10s" }

[resource.app]
agent = "ocf:troupe:simulated"
params = { warms = "2000" }
monitor = { interval = "10s" }
check = { command = ["/usr/local/bin/check_sim"] }

[group.web]
members = ["fs", "app"]

[resource.db]
agent = "ocf:troupe:simulated"
params = { notes = "scores" }
promotable = {}
monitor = [{ interval = "10s", role = "promoted" }, { interval = "11s" }]

[resource.vip]
agent = "ocf:troupe:simulated"
monitor = { interval = "10s" }

[resource.cache]
agent = "ocf:troupe:simulated"
clone = {}
monitor = { interval = "10s" }

[resource.tape]
agent = "ocf:troupe:simulated"
monitor = { interval = "10s" }

[resource.billing]
agent = "ocf:troupe:simulated"
monitor = { interval = "10s" }

[[colocation]]
resource = "vip"
with = { promoted = "db" }

[[order]]
first = { promote = "db" }
then = { start = "vip" }

[[ticket]]
name = "site"
resource = "billing"
on-loss = "fence"
)";

const std::vector<cluster_shape>& cluster_shapes() {
  static const std::vector<cluster_shape> all{{"pair", 2}, {"pair with witness", 2, true}, {"three", 3}, {"five", 5}};
  return all;
}

static std::string location(std::string_view resource, const node_name& node, std::string_view score) {
  return fmt::format("[[location]]\nresource = {}\nnode = \"{}\"\nscore = {}\n", resource, node.text, score);
}

// The preferences leave no tie, so a resource goes to the same node with and without a harmless request.
static std::string sections_of_full_node(const node_name& node, std::size_t position) {
  auto text = fmt::format("[fence.bmc-{0}]\nagent = \"fence_sim\"\ntargets = [\"{0}\"]\n", node.text);
  for (const auto* resource : {R"("web")", R"("billing")", R"({ promoted = "db" })"})
    text += location(resource, node, std::to_string(10 - position));
  return node == tape_node ? text : text + location(R"("tape")", node, R"("-infinity")");
}

config::cluster configuration_of(const cluster_shape& shape, const std::vector<machine_identity>& machines) {
  std::string text(common_sections);
  for (std::size_t i = 0; i < machines.size(); ++i) {
    const auto& m = machines[i];
    text += fmt::format("[node.{}]\nkey = \"{}\"\naddresses = [\"{}\"]\n", m.name.text, conf::text_of(m.key),
                        transport::to_text(m.where));
    text += i < shape.full_nodes ? sections_of_full_node(m.name, i) : "witness = true\n";
  }
  conf::diagnostics found;
  auto parsed = conf::parse_cluster_file(text, found);
  if (!parsed) throw std::runtime_error(found.text("cluster.toml"));
  return *parsed;
}

} // namespace troupe::sim::request_matrix
