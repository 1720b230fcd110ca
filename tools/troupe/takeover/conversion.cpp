#include "tools/troupe/takeover/conversion.hpp"

#include "tools/pacemaker/import/agent_data.hpp"
#include "tools/pacemaker/import/command.hpp"
#include "tools/troupe/takeover/failure.hpp"
#include "tools/troupe/takeover/resource_requests.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <sstream>

namespace troupe::cli::takeover {

namespace conversion_detail {

namespace imports = pacemaker::import_cib;

// Node attributes stay if the configuration refers to them.
std::string without_runtime_state(const std::string& cib) {
  auto document = parse_xml(cib);
  for (const auto& request : resource_requests_in(document)) request.element.parent().remove_child(request.element);
  std::set<std::string, std::less<>> used{"site-name"};
  for (const auto& each :
       document.select_nodes("//expression/@attribute | //@node-attribute | //@score-attribute | //@target-attribute"))
    if (!imports::is_internal_attribute(each.attribute().value())) used.insert(each.attribute().value());
  const auto remove_pairs = [&](const char* path, const std::function<bool(std::string_view)>& is_state) {
    for (const auto& each : document.select_nodes(path))
      if (is_state(each.node().attribute("name").value())) each.parent().remove_child(each.node());
  };
  remove_pairs("/cib/configuration/crm_config/*/nvpair[@name]",
               [](auto name) { return name == "maintenance-mode" || !imports::is_cluster_option(name); });
  remove_pairs("/cib/configuration/nodes/node/instance_attributes/nvpair[@name]",
               [&](auto name) { return !used.contains(name); });
  auto status = document.child("cib").child("status");
  while (const auto state = status.child("node_state")) status.remove_child(state);
  for (auto ticket : status.child("tickets").children()) ticket.remove_attribute("granted");
  std::ostringstream text;
  document.save(text);
  return text.str();
}

imports::corosync resolved_corosync(const conversion_input& from) {
  auto read = imports::read_corosync(from.corosync);
  if (!read) throw step_failure("corosync.conf: " + read.error().text);
  if (from.edited) return *read;
  if (read->nodes.empty()) throw step_failure("corosync.conf has no nodelist. Give the nodes' addresses with --config");
  for (auto& node : read->nodes)
    for (auto& [ring, host] : node.addresses) host = must(from.resolve(host));
  if (!read->device_host.empty()) read->device_host = must(from.resolve(read->device_host));
  return *read;
}

// Pacemaker counts fence devices when it balances the nodes, so Troupe would find another balance.
void raise_stickiness(imports::draft& d) {
  const auto is_zero = [&](const auto& r) { return r.stickiness.value_or(d.cluster.stickiness) == score{}; };
  if (std::ranges::none_of(d.cluster.resources, is_zero)) return;
  d.notes.push_back({true, "stickiness", "0 becomes 1, so that no resource moves only to balance the nodes"});
  if (d.cluster.stickiness == score{}) d.cluster.stickiness = score{1};
  for (auto& r : d.cluster.resources) {
    if (is_zero(r)) r.stickiness = score{1};
    if (r.stickiness == d.cluster.stickiness) r.stickiness.reset();
  }
}

std::vector<blocker> blockers_of(const imports::draft& d, const conversion_input& from) {
  std::vector<blocker> out;
  const auto add = [&](const char* kind, const std::string& subject, const char* text) {
    out.push_back({kind, subject, fmt::format(fmt::runtime(text), subject)});
  };
  for (const auto& ticket : d.booth_tickets)
    add("booth", ticket, "booth manages ticket {}, and does not work with Troupe. Remove booth from all sites first");
  for (const auto& device : d.cluster.devices)
    if (device.proves == config::proof_kind::storage)
      add("storage-fencing", device.name.text,
          "{} fences storage, and each node must be unfenced again. Migrate with `troupe import-cib` and a restart");
  for (const auto& item : runtime_state_of(from.cib, from.now).attributes)
    if (item.name.size() > command::max_attribute_name || item.value->size() > command::max_attribute_value)
      add("attribute-too-large", item.name, "Attribute {} is too large for Troupe. Shorten or delete it");
  if (from.edited) return out;
  for (const auto& id : d.node_dependent)
    add("parameters-by-node", id, "The parameters of {} differ between nodes. Choose one set with --config");
  const auto document = parse_xml(from.cib);
  if (const auto device = document.select_node("/cib/configuration//primitive[@class='stonith']/@id");
      device && d.cluster.fencing == config::fencing_policy::none)
    add("fencing-missing", device.attribute().value(),
        "Fence device {} was not converted, and no other is left, so there would be no failover. Define one with "
        "--config");
  for (const auto& each : document.select_nodes("//*[instance_attributes/nvpair/@value='lrm://']/@id"))
    add("cib-secret", each.attribute().value(), "{} has a parameter in cibsecret. Supply the value with --config");
  return out;
}

} // namespace conversion_detail

conversion convert(const conversion_input& from) {
  using namespace conversion_detail;
  imports::arguments options;
  options.cib = "the live CIB";
  options.corosync = "corosync.conf";
  options.clock = [&] { return from.now; };
  options.no_proof = from.fence_agents;
  auto d = must(
      imports::convert(must(pacemaker::cib::parse(without_runtime_state(from.cib))), resolved_corosync(from), options));
  raise_stickiness(d);
  return {d.cluster, conf::toml_text(conf::sections_of(d.cluster, d.sections)), d.notes, blockers_of(d, from)};
}

config::cluster without_resources(const config::cluster& full) {
  config::cluster out;
  out.name = full.name;
  out.tolerate = full.tolerate;
  out.no_quorum = config::no_quorum_policy::freeze;
  out.on_removal = config::removal_policy::release;
  out.nodes = full.nodes;
  for (auto& node : out.nodes) node.always_fence = node.evacuate = false;
  return out;
}

} // namespace troupe::cli::takeover
