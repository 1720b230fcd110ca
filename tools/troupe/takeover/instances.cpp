#include "tools/troupe/takeover/instances.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <sstream>

namespace troupe::cli::takeover {

namespace instances_detail {

std::string state_text(const instance_state& state) {
  switch (state.found) {
  case command::finding::not_held: return "stopped";
  case command::finding::started: return "running";
  case command::finding::promoted: return "promoted";
  case command::finding::failed: break;
  }
  return "failed (" + state.error + ")";
}

std::string xml_text(const pugi::xml_document& document) {
  std::ostringstream text;
  document.save(text);
  return text.str();
}

} // namespace instances_detail

instance_state running_instance(bool promoted) {
  if (promoted) return {command::finding::promoted, command::exit_running_promoted};
  return {command::finding::started, 0};
}

instance_map pacemaker_instances(const std::string& status, const config::cluster& target) {
  std::set<std::string> names;
  for (const auto& r : target.resources) names.insert(r.name.text);
  const auto document = parse_xml(status);
  instance_map out;
  for (const auto& each : document.select_nodes("/*/resources//resource")) {
    std::string id = each.node().attribute("id").value();
    if (!names.contains(id)) id = id.substr(0, id.find(':')); // an instance of an anonymous clone
    if (!names.contains(id)) continue;
    for (const auto& node : target.nodes) out.try_emplace({id, node.name.text});
    const std::string_view role = each.node().attribute("role").value();
    if (role == "Stopped") continue;
    for (const auto node : each.node().children("node"))
      out[{id, node.attribute("name").value()}] = running_instance(role == "Promoted" || role == "Master");
  }
  return out;
}

std::vector<blocker> probe_blockers(const instance_map& under_pacemaker, const instance_map& probed) {
  using instances_detail::state_text;
  std::vector<blocker> out;
  for (const auto& [key, state] : probed) {
    const auto known = under_pacemaker.find(key);
    if (known == under_pacemaker.end() || known->second.found == state.found) continue;
    // The plan shows whether this has any effect. The agent may be missing on a node that never runs the resource.
    if (known->second.found == command::finding::not_held && state.found == command::finding::failed) continue;
    out.push_back({"probe-mismatch", key.first,
                   fmt::format("Pacemaker has {} as {} on {}, but Troupe's probe finds it {}. Correct its agent or "
                               "parameters with --config, or run `crm_resource --refresh` if Pacemaker is wrong",
                               key.first, state_text(known->second), key.second, state_text(state))});
  }
  return out;
}

std::string with_online_nodes(const std::string& cib) {
  auto document = parse_xml(cib);
  auto root = document.child("cib");
  root.remove_attribute("have-quorum");
  root.append_attribute("have-quorum") = "1";
  root.remove_child("status");
  auto status = root.append_child("status");
  for (const auto node : root.child("configuration").child("nodes").children("node")) {
    auto state = status.append_child("node_state");
    for (const char* name : {"id", "uname"}) state.append_attribute(name) = node.attribute(name).value();
    state.append_attribute("in_ccm") = "true";
    state.append_attribute("crmd") = "online";
    for (const char* name : {"join", "expected"}) state.append_attribute(name) = "member";
  }
  return instances_detail::xml_text(document);
}

std::string with_probe_results(const std::string& cib, const instance_map& instances) {
  auto document = parse_xml(cib);
  for (const auto& state : document.select_nodes("/cib/status/node_state"))
    for (const auto& probe : state.node().select_nodes("lrm/lrm_resources/lrm_resource/lrm_rsc_op")) {
      const std::string id = probe.parent().attribute("id").value(), node = state.node().attribute("uname").value();
      if (const auto found = instances.find({id, node}); found != instances.end())
        probe.node().attribute("rc-code") = found->second.exit_code;
    }
  return instances_detail::xml_text(document);
}

} // namespace troupe::cli::takeover
