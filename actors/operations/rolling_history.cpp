#include "actors/operations/rolling_history.hpp"

#include "actors/cluster/holdings.hpp"
#include "actors/cluster/reports/record_text.hpp"
#include "messages/causes/kinds.hpp"

#include <algorithm>

namespace troupe::operations::rolling_core {

static bool has_no_node(const loss& each) {
  return each.is_outage() && (each.kind == loss_kind::no_node || each.kind == loss_kind::failed);
}

rolling_history survey(const context& c, const std::vector<node_name>& nodes) {
  rolling_history out;
  std::map<resource_name, bool> only_primary;
  for (const auto& node : nodes) {
    if (!cluster::holds_anything(c.state, node)) continue;
    for (const auto& each : cost_of_drain(c, node).losses)
      if (each.pinned || has_no_node(each)) only_primary.try_emplace(each.resource, true).first->second &= each.primary;
  }
  for (const auto& [resource, promoted] : only_primary) out.without_fallback.push_back({resource, promoted});
  return out;
}

outage_policy accepted_outages(const context& c, const rolling_update& what, const rolling_update_progress& p) {
  if (!what.allow_outage) return accept_none;
  return [began = c.operation.began, history = p.history](const loss& each) {
    if (!history) return each.pinned || (has_no_node(each) && each.failed_at <= began);
    return each.kind != loss_kind::stranded && (each.pinned || each.kind != loss_kind::blocked) &&
           std::ranges::any_of(history->without_fallback, [&](const awaited_resource& known) {
             return known.resource == each.resource && (each.primary || !known.promoted);
           });
  };
}

std::optional<cause> failure_on_patched_node(const context& c, const rolling_update_progress& p) {
  std::map<node_name, stamp> since;
  for (const auto& node : p.done) since[node] = c.operation.began;
  if (p.history)
    for (const auto& each : p.history->patched) since[each.node] = each.since;
  for (const auto& [key, found] : c.state.all<cluster::failure_key>()) {
    const auto patched = since.find(key.node);
    if (patched == since.end() || found.value.last <= patched->second) continue;
    // A probe that has always failed there fails again after the reboot, which is later than `began`.
    if (!p.history && found.value.operation == cluster::failed_operation::probe) continue;
    return cause{.kind = name_of(cause_kind::failed_after_command),
                 .node = key.node,
                 .resource = key.resource,
                 .detail = cluster::failure_detail(found.value)};
  }
  for (const auto& lost : c.state.constitution().recent_losses)
    if (const auto patched = since.find(lost.node); p.history && patched != since.end() && lost.at > patched->second)
      return cause{name_of(cause_kind::node_lost), lost.node};
  return std::nullopt;
}

} // namespace troupe::operations::rolling_core
