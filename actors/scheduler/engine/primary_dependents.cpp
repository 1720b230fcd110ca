// A primary leaves a node on which a resource that must run with it cannot start. This is the rule of level 10. From
// feature::placement_repair on, the repair covers it.
//
// Failed starts are no score (avoidance.cpp), so they do not reach the primary through its dependents' scores. Unlike
// there, only the first failure on a node counts: a dependent that starts nowhere must not demote a primary again and
// again.
#include "actors/scheduler/engine/placer.hpp"

#include <algorithm>

namespace troupe::scheduler {

// The primitives that must run with the primary, directly or through others, and that it moves for.
std::set<unit_id> placer::critical_dependents(unit_id clone) const {
  std::set<unit_id> found;
  std::vector<unit_id> due;
  const auto add = [&](unit_id u) {
    const bool is_to_run = f_.now[u].managed && f_.now[u].next != role::stopped && any_usable(row(u));
    if (is_to_run && !f_.units[u].clone.valid() && found.insert(u).second) due.push_back(u);
  };
  const auto add_dependent = [&](const unit_colocation& c) {
    if (c.weight < score::limit || !c.influence || c.node_attribute >= 0) return;
    const auto& unit = f_.units[c.dependent];
    const bool is_group = unit.kind == resource_kind::group;
    if (is_group && !f_.resources[f_.units[unit.children.front()].what].critical) return;
    add(is_group ? unit.children.front() : c.dependent); // each later member is colocated with the one before it
  };
  for (const auto& c : others_with(clone))
    if (c.primary_role == role::promoted) add_dependent(c);
  while (!due.empty()) {
    const auto u = due.back();
    due.pop_back();
    for (const auto& c : others_with(u)) add_dependent(c);
    const auto group = f_.units[u].parent;
    if (!group.valid()) continue;
    for (const auto& c : others_with(group)) add_dependent(c);
    const auto& members = f_.units[group].children;
    std::for_each(members.begin(), std::ranges::find(members, u), add);
  }
  return found;
}

// Invalid: none of them has failed to start on this node.
resource_id placer::first_failing(const std::set<unit_id>& dependents, node_id n) const {
  for (const auto& failed : f_.failed_starts)
    if (failed.where == n && dependents.contains(f_.unit_of[failed.what])) return failed.what;
  for (const auto& d : f_.drawbacks)
    if (d.where == n && d.why == drawback::agent_refuses && dependents.contains(f_.unit_of[d.what])) return d.what;
  return {};
}

// `ranking` has the best instance first. With several primaries, the dependents move to another one instead.
unit_id placer::primary_for_dependents(unit_id clone, const std::vector<unit_id>& ranking) {
  if (f_.how.is_repaired || (f_.failed_starts.empty() && f_.drawbacks.empty())) return {};
  const auto is_managed = [&](unit_id i) { return out_.units[i].managed; };
  if (f_.resources[f_.units[clone].what].promoted_max != 1 || !std::ranges::all_of(ranking, is_managed)) return {};
  const auto can_be_promoted = [&](unit_id i) {
    const auto n = location(i, false);
    const auto is_placed = [&](unit_id member) { return out_.units[member].node.valid(); };
    return n.valid() && out_.units[i].priority >= 0 && out_.units[i].rank >= 0 && out_.nodes[n].usable() &&
           row(clone)[n.at()] >= 0 && std::ranges::all_of(f_.units[i].children, is_placed);
  };
  const auto best = std::ranges::find_if(ranking, can_be_promoted);
  if (best == ranking.end()) return {};
  const auto here = location(*best, false);
  const auto dependents = critical_dependents(clone);
  const auto failing = first_failing(dependents, here);
  const auto pins_it = [&](const score_reason& r) { // such as an operator's move
    return r.what == clone && r.where == here && r.value >= score::limit;
  };
  if (!failing.valid() || std::ranges::any_of(out_.considered.reasons, pins_it)) return {};

  const auto other = std::find_if(best + 1, ranking.end(), [&](unit_id i) {
    if (!can_be_promoted(i) || failed_promotes(i) > 0) return false;
    const auto n = location(i, false);
    return !first_failing(dependents, n).valid() &&
           std::ranges::all_of(dependents, [&](unit_id u) { return usable(u, n); });
  });
  if (other == ranking.end()) return {};
  out_.units[*best].failing_dependent = failing;
  return *other;
}

} // namespace troupe::scheduler
