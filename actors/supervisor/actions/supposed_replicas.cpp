#include "actors/supervisor/actions/supposed_replicas.hpp"

#include "actors/cluster/holdings.hpp"
#include "actors/cluster/readiness.hpp"
#include "actors/cluster/replication/positions.hpp"

#include <limits>

namespace troupe::supervisor {

std::vector<supposed_report> supposed_positions(const cluster::state& s) {
  std::vector<supposed_report> out;
  for (const auto& [key, found] : s.all<cluster::sync_set_key>()) {
    const auto& set = found.value;
    // Relative to a real answer, if there is one.
    std::optional<std::uint64_t> newest;
    for (const auto& each : set.positions)
      if (each.is_answer()) newest = std::max(newest, each.value);
    const auto head = newest.value_or(std::numeric_limits<std::uint64_t>::max());
    for (const auto& node : set.members) {
      if (!cluster::is_awaited(s, set, node)) continue;
      replication::position_report result{set.question};
      if (const auto* lag = cluster::lag_of(set, node))
        result.value = head - std::min(head, lag->behind);
      else if (node == set.last_primary || cluster::is_new(set))
        result.value = head;
      else
        result.error = "it does not replicate";
      out.push_back({node, {set.resource, 0, result}});
    }
  }
  return out;
}

std::vector<supposed_report> supposed_catch_ups(const cluster::state& s, log_index plan_begin) {
  std::vector<supposed_report> out;
  for (const auto& [key, found] : s.all<cluster::sync_set_key>()) {
    const auto& set = found.value;
    if (set.generation <= plan_begin || set.primary.empty() || !cluster::acting_session(s, set.primary)) continue;
    replication::primary_report report{set.generation};
    cluster::for_each_holder_of(s, set.resource, [&](const cluster::holder_key& at, const cluster::holder& h) {
      if (at.node == set.primary) return report.members.push_back(at.node);
      if (!cluster::is_ready(h) || !cluster::acting_session(s, at.node)) return;
      if (const auto* lag = cluster::lag_of(set, at.node))
        report.lags.push_back(*lag);
      else if (set.promotion > plan_begin || s.version_of(at) > plan_begin)
        report.lags.push_back({at.node});
      else if (!cluster::is_member(set, at.node))
        return;
      report.members.push_back(at.node);
    });
    if (report.members != set.members || report.lags != set.lags)
      out.push_back({set.primary, {set.resource, 0, std::move(report)}});
  }
  return out;
}

} // namespace troupe::supervisor
