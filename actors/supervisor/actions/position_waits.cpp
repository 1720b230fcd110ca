// What an action on a resource with `promotable.by-position` waits for while its new primary is being chosen.
#include "actors/cluster/replication/positions.hpp"
#include "actors/supervisor/actions/situation.hpp"

#include <algorithm>

namespace troupe::supervisor {

static std::optional<wait> wait_for_first_awaited(const cluster::state& s, const replication::sync_set& set,
                                                  const command::cell& at) {
  const auto found = std::ranges::find_if(set.members, [&](const auto& n) { return cluster::is_awaited(s, set, n); });
  return found == set.members.end() ? std::nullopt : std::optional(wait{at, hold::positions, {}, *found});
}

std::optional<wait> situation::position_waits(const command::cell& at, config::action what) const {
  const auto* set = cluster::sync_set_of(s_, at.resource);
  if (set == nullptr) return std::nullopt;
  if (what == config::action::stop) // its answer may be the one that lets another instance be promoted
    return cluster::is_awaited(s_, *set, at.node) ? std::optional(wait{at, hold::positions, {}, at.node})
                                                  : std::nullopt;
  if (cluster::is_complete(s_, *set, at.node)) return std::nullopt;
  return wait_for_first_awaited(s_, *set, at).value_or(wait{at, hold::positions, {}, {}});
}

// A crashed primary may have commits that no replica received. It must keep them if it is promoted again, and discard
// them to become a replica. Its agent decides that at the start, so the start waits for the choice.
std::optional<wait> situation::last_primary_waits(const command::cell& at) {
  const auto* set = cluster::sync_set_of(s_, at.resource);
  if (set == nullptr || set->last_primary != at.node || set->question == log_index{}) return std::nullopt;
  if (auto w = wait_for_first_awaited(s_, *set, at)) return w;
  const bool is_replaced = std::ranges::any_of(places(at.resource), [&](const command::placement& p) {
    if (p.role != config::role::promoted || p.node == at.node || !stays(at.resource, p.node)) return false;
    if (!cluster::is_asked(s_, *set, p.node)) return false;
    // An assignment from before the last answer is about to be corrected.
    if (!cluster::is_complete(s_, *set, p.node)) return true;
    return !promote_waits(at.resource, p.node) && !turn_waits({at.resource, 0, p.node}, config::action::promote);
  });
  return is_replaced ? std::optional(wait{at, hold::positions, {}, {}}) : std::nullopt;
}

} // namespace troupe::supervisor
