#include "tools/sim/crowd/crowd.hpp"

#include "conf/check.hpp"
#include "messages/types/assert.hpp"

#include <fmt/format.h>

namespace troupe::crowd {

namespace crowd_detail {

using namespace std::chrono_literals;

constexpr duration between_losses = 10s;
constexpr duration quiet_for = 40s;

// As an operator would write it, so that every limit of the file is met too. The world gives keys and addresses anew.
std::string file_of(const std::vector<node_name>& machines) {
  constexpr auto service = "agent = 'ocf:troupe:simulated'\nmonitor = { interval = '10s' }\n";
  std::string text = "[cluster]\nname = 'crowd'\n", targets;
  for (std::size_t i = 0; i < machines.size(); ++i) {
    text += fmt::format("[node.{}]\nlight = {}\naddresses = ['192.0.2.1:{}']\nkey = 'troupe-ed25519:{:042}A='\n",
                        machines[i].text, i >= full_nodes, sim::cluster_port + i, i);
    targets += fmt::format("'{}', ", machines[i].text);
  }
  text += fmt::format("[fence.power]\nagent = 'fence_sim'\ntargets = [{}]\n", targets);
  auto place = [&](const std::string& what, std::size_t where, std::string_view weight) {
    text += fmt::format("[[location]]\nresource = '{}'\nnode = '{}'\nscore = {}\n", what, machines[where].text, weight);
  };
  text += fmt::format("[resource.compute]\n{}clone = {{}}\n", service);
  for (std::size_t i = 0; i < lost_nodes; ++i) {
    auto name = fmt::format("service{}", i + 1);
    text += fmt::format("[resource.{}]\n{}", name, service);
    place(name, full_nodes + i, "10");
    place(name, full_nodes + lost_nodes + i, "5");
  }
  return text;
}

} // namespace crowd_detail

result<sim::world_options> world_of(std::size_t light, std::uint64_t seed) {
  using namespace crowd_detail;
  TROUPE_ASSERT(light >= fewest_light && light <= most_light, "whoever asks for a crowd has looked at its size");
  sim::world_options out{.seed = seed};
  auto& plan = out.plan;
  plan.machines = sim::machine_names(full_nodes + light);
  auto at = rests_until.time_since_epoch() + 1s;
  for (std::size_t i = 0; i < lost_nodes; ++i, at += between_losses)
    plan.plan.push_back({at, between_losses, sim::faults::power_loss{plan.machines[full_nodes + i]}});
  plan.faults_for = at;
  plan.quiet_for = quiet_for;
  plan.plan.push_back({plan.faults_for, {}, sim::faults::heal{}});
  out.sizes = node::tuning{};
  out.calm = true;
  auto checked = conf::check_text(file_of(plan.machines), conf::file_kind::cluster);
  if (!checked.cluster) return failure(checked.found.text("the crowd's cluster.toml"));
  out.given = std::move(*checked.cluster);
  return out;
}

} // namespace troupe::crowd
