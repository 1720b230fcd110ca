#include "tools/agent_commands/views/attributes.hpp"

#include "actors/cluster/attributes/reserved_attributes.hpp"
#include "conf/pacemaker_words.hpp"
#include "tools/agent_commands/views/resource_tree.hpp"
#include "tools/agent_commands/views/xml.hpp"
#include "tools/pacemaker/import/cib_of.hpp"

namespace troupe::agent_commands {

bool is_derived_attribute(const node_name& node, const std::string& name) {
  using kind = conf::pacemaker_word::kind;
  const auto* word = conf::find_pacemaker_word(name);
  if (word != nullptr && word->is == (node.empty() ? kind::property : kind::node_attribute)) return true;
  if (node.empty()) return name == "cluster-infrastructure" || name == "dc-version";
  return name.starts_with("fail-count-") || name.starts_with("last-failure-");
}

attribute_map stored_attributes(session& s, const node_name& node, command::lifetime lasts) {
  attribute_map out;
  for (const auto& a : s.attributes())
    if (a.node == node && a.lasts == lasts && cluster::find_reserved_attribute(a.name) == nullptr &&
        !is_derived_attribute(node, a.name))
      out[a.name] = a.value.value_or("");
  return out;
}

static attribute_map cluster_properties(session& s) {
  const auto& c = s.configuration();
  auto out = pacemaker::cib::properties_of(c);
  bool watchdog =
      std::ranges::any_of(c.resources, [](auto& r) { return r.accepts.contains(config::proof_kind::watchdog); }) ||
      std::ranges::any_of(c.devices, [](auto& d) { return d.agent.ends_with("_sbd"); });
  out.insert({{"cluster-infrastructure", stack_name},
              {"dc-version", dc_version},
              {"have-watchdog", bool_text(watchdog)},
              {"symmetric-cluster", "true"},
              {"concurrent-fencing", "true"},
              {"start-failure-is-fatal", "false"},
              {"stop-all-resources", "false"}});
  if (s.node_directive(command::directive_kind::maintenance, {}) != nullptr) out["maintenance-mode"] = "true";
  return out;
}

attribute_map derived_attributes(session& s, const node_name& node, command::lifetime lasts) {
  using kind = command::directive_kind;
  if (node.empty()) return cluster_properties(s);
  attribute_map out;
  if (lasts == command::lifetime::forever) {
    if (s.node_directive(kind::standby, node.text) != nullptr) out["standby"] = "on";
    if (s.node_directive(kind::maintenance, node.text) != nullptr) out["maintenance"] = "on";
    return out;
  }
  if (s.node_directive(kind::fence, node.text) != nullptr) out["terminate"] = "true";
  for (const auto& f : s.cluster().failures) {
    if (f.node != node) continue;
    auto operation = operation_of(s.configuration(), f);
    auto suffix = f.resource.text + "#" + operation.task + "_" + operation.interval_ms;
    out["fail-count-" + suffix] = std::to_string(f.count);
    out["last-failure-" + suffix] = epoch_text(f.last);
  }
  return out;
}

attribute_map all_attributes(session& s, const node_name& node, command::lifetime lasts) {
  auto out = derived_attributes(s, node, lasts);
  out.merge(stored_attributes(s, node, lasts));
  return out;
}

failed_operation_view operation_of(const config::cluster& c, const console::failure_line& f) {
  auto task = f.operation;
  if (task.empty()) task = f.failed_starts > 0 ? "start" : f.failed_promotes > 0 ? "promote" : "monitor";
  if (task == "probe") return {"monitor", "0"};
  const auto* r = find_resource(c, f.resource.text);
  if (task != "monitor" || r == nullptr || r->monitors.empty()) return {task, "0"};
  return {task, std::to_string(r->monitors.front().interval / std::chrono::milliseconds{1})};
}

std::map<std::string, command::ticket_state> tickets_of(session& s) {
  using enum command::ticket_state;
  std::map<std::string, command::ticket_state> out;
  for (const auto& t : s.configuration().tickets) out[t.name] = revoked;
  for (auto& [name, state] : out) {
    console::ask_attribute question{{}, command::lifetime::forever, config::ticket_attribute(name)};
    auto value = s.ask<console::attribute_value>(question).value;
    state = value == name_of(granted) ? granted : value == name_of(standby) ? standby : revoked;
  }
  return out;
}

} // namespace troupe::agent_commands
