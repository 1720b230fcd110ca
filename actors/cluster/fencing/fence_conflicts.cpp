#include "actors/cluster/fencing/fence_conflicts.hpp"

#include "actors/cluster/guests.hpp"
#include "actors/cluster/holdings.hpp"
#include "messages/config/node_kinds.hpp"
#include "messages/config/storage_fencing.hpp"
#include "messages/config/trust.hpp"

#include <algorithm>

namespace troupe::cluster {

namespace conflict_detail {

using cause = fence_obstacle::kind;

bool has_vote(const state& s, const node_name& node) {
  return std::ranges::count(s.constitution().voters, node, &voter::node) > 0;
}

bool is_majority(const state& s, const std::vector<node_name>& voters) {
  return 2 * voters.size() > s.constitution().voters.size();
}

// Open and proposed attempts that call a device. A guest is fenced by stopping its machine instead.
std::vector<command::fence_attempt> in_progress(const state& s, std::span<const command::fence_attempt> proposed) {
  std::vector<command::fence_attempt> all(proposed.begin(), proposed.end());
  for (const auto& [key, row] : s.all<attempt_key>()) {
    const auto& a = row.value;
    if (a.ended == attempt::end::open && a.level != by_its_machine)
      all.push_back({key.target, a.boot, a.executor, a.session, a.level});
  }
  return all;
}

std::optional<fence_obstacle> late_off(const state& s, const node_name& node, stamp time) {
  auto until = member_of(s, node)->acts_from;
  if (time >= until) return std::nullopt;
  return fence_obstacle{cause::late_off, node, until};
}

bool may_power_off(const state& s, const node_name& executor, const node_name& target) {
  const auto* last = s.find(attempt_key{target});
  return last != nullptr && last->value.executor == executor &&
         (is_being_fenced(s, target) || off_may_arrive(s, target));
}

// A lost voter may be alive, and still be fencing the executor.
bool was_fencing_executor(const state& s, const command::fence_attempt& wanted) {
  return has_vote(s, wanted.target) && may_power_off(s, wanted.target, wanted.executor);
}

std::optional<fence_obstacle> powering_on(const state& s, const node_name& executor, stamp time) {
  for (const auto& [key, row] : s.all<attempt_key>()) {
    const auto* m = member_of(s, key.target);
    if (row.value.executor == executor && m != nullptr && std::holds_alternative<down>(m->here) && time < m->acts_from)
      return fence_obstacle{cause::powering_on, key.target, m->acts_from};
  }
  return std::nullopt;
}

std::optional<stamp> failed_since(const member& m) {
  if (const auto* fenced = std::get_if<down>(&m.here)) return fenced->since;
  if (const auto* unclean = std::get_if<lost>(&m.here)) return unclean->since;
  if (const auto* suspect = std::get_if<under_suspicion>(&m.here)) return suspect->since;
  return std::nullopt;
}

std::optional<fence_obstacle> rebooting_voter(const state& s, stamp time) {
  auto grace = std::chrono::ceil<stamp::duration>(s.config().value.boot_grace);
  auto awaited = config::electors(s.config().value); // in an even split, a fenced voter has lost its vote
  for (const auto& v : s.constitution().voters) awaited.push_back(v.node);
  for (const auto& node : awaited) {
    const auto* m = member_of(s, node);
    auto since = m != nullptr ? failed_since(*m) : std::nullopt;
    if (since && time < *since + grace) return fence_obstacle{cause::voter_rebooting, node, *since + grace};
  }
  return std::nullopt;
}

// Counts the voters that are certain to stay on. If they are no majority, says what to wait for.
// Without `time`, only attempts in progress count.
std::optional<fence_obstacle> quorum_obstacle(const state& s, const command::fence_attempt& wanted,
                                              const std::vector<command::fence_attempt>& others,
                                              std::optional<stamp> time) {
  if (!costs_a_vote(s, wanted)) return std::nullopt;
  std::optional<fence_obstacle> found;
  std::vector<node_name> staying;
  for (const auto& node : other_online_voters(s, wanted.target)) {
    if (std::ranges::any_of(others, [&](const auto& a) { return a.target == node && costs_a_vote(s, a); }))
      found = fence_obstacle{cause::other_fencing, node};
    else if (auto late = time ? late_off(s, node, *time) : std::nullopt)
      found = late;
    else
      staying.push_back(node);
  }
  if (is_majority(s, staying)) return std::nullopt;
  if (found || !time) return found;
  for (const auto& other : others)
    if (other.target != wanted.target && has_vote(s, other.target) && !acting_session(s, other.target))
      return fence_obstacle{cause::other_fencing, other.target};
  return rebooting_voter(s, *time);
}

// A lost voter may be alive. If an attempt in progress is about to end quorum, only that voter's return can restore it.
std::optional<fence_obstacle> needed_for_quorum(const state& s, const node_name& offline,
                                                const std::vector<command::fence_attempt>& others, stamp time) {
  if (!has_vote(s, offline)) return std::nullopt;
  std::optional<fence_obstacle> found;
  auto staying = other_online_voters(s, offline);
  // An attempt is closed when its executor is lost, but the executor's `off` may still arrive.
  for (const auto& node : other_online_voters(s, offline)) {
    auto late = late_off(s, node, time);
    if (!late) continue;
    // Beyond `late-margin`, the gate stays closed only while the device's call may still be running.
    if (!may_power_off(s, offline, node))
      *late->until -= std::chrono::ceil<stamp::duration>(s.config().value.late_margin);
    if (*late->until <= time) continue;
    std::erase(staying, node);
    found = late;
  }
  for (const auto& other : others) {
    if (!costs_a_vote(s, other)) continue;
    std::erase(staying, other.target);
    found = fence_obstacle{cause::other_fencing, other.target};
  }
  return 2 * staying.size() < s.constitution().voters.size() ? found : std::nullopt;
}

} // namespace conflict_detail

std::optional<fence_obstacle> fence_conflict(const state& s, const command::fence_attempt& wanted,
                                             std::span<const command::fence_attempt> proposed) {
  if (wanted.level == by_its_machine) return std::nullopt;
  auto others = conflict_detail::in_progress(s, proposed);
  for (const auto& other : others) {
    if (other.executor == wanted.target) return fence_obstacle{fence_obstacle::kind::target_is_executor, other.target};
    if (other.target == wanted.executor) return fence_obstacle{fence_obstacle::kind::executor_is_target, other.target};
  }
  return conflict_detail::quorum_obstacle(s, wanted, others, std::nullopt);
}

std::optional<fence_obstacle> fence_conflict_or_delay(const state& s, const command::fence_attempt& wanted, stamp time,
                                                      std::span<const command::fence_attempt> proposed) {
  if (auto conflict = fence_conflict(s, wanted, proposed)) return conflict;
  bool online = acting_session(s, wanted.target).has_value();
  if (online || conflict_detail::was_fencing_executor(s, wanted))
    if (auto late = conflict_detail::late_off(s, wanted.executor, time)) return late;
  if (!online)
    return conflict_detail::needed_for_quorum(s, wanted.target, conflict_detail::in_progress(s, proposed), time);
  if (auto busy = conflict_detail::powering_on(s, wanted.target, time)) return busy;
  if (auto other = conflict_detail::quorum_obstacle(s, wanted, conflict_detail::in_progress(s, proposed), time))
    return other;
  if (fencing_ordered(s, wanted.target) == nullptr || !can_give_up_vote(s, wanted.target)) return std::nullopt;
  return fence_obstacle{fence_obstacle::kind::giving_up_vote, wanted.target};
}

bool is_being_fenced(const state& s, const node_name& node) {
  const auto* last = s.find(attempt_key{node});
  const auto* m = member_of(s, node);
  if (last == nullptr || m == nullptr || last->value.boot != m->boot) return false;
  return last->value.ended == attempt::end::open || s.now() < m->acts_from;
}

bool off_may_arrive(const state& s, const node_name& node) {
  const auto* last = s.find(attempt_key{node});
  const auto* m = member_of(s, node);
  if (last == nullptr || m == nullptr) return false;
  if (last->value.ended == attempt::end::open) return true;
  // Only the device's own proof shows that its call has ended. A reboot or a confirmation also closes the attempt.
  bool closed_by_reboot = last->version == m->boot;
  bool call_has_ended = last->value.ended == attempt::end::proved && !closed_by_reboot && !last->value.by_operator;
  return !call_has_ended && s.now() < m->acts_from;
}

bool can_execute_fencing(const state& s, const node_name& node) {
  const auto& c = s.config().value;
  return acting_session(s, node) && config::may_fence(c, node);
}

bool costs_a_vote(const state& s, const command::fence_attempt& wanted) {
  return conflict_detail::has_vote(s, wanted.target) && acting_session(s, wanted.target) &&
         std::ranges::any_of(s.config().value.devices, [&](const auto& d) {
           return d.level == wanted.level && config::switches_power_of(d, wanted.target);
         });
}

std::vector<node_name> other_online_voters(const state& s, const node_name& target) {
  std::vector<node_name> online;
  for (const auto& v : s.constitution().voters)
    if (v.node != target && acting_session(s, v.node)) online.push_back(v.node);
  return online;
}

bool quorum_depends_on(const state& s, const node_name& node) {
  return conflict_detail::has_vote(s, node) && acting_session(s, node) &&
         2 * other_online_voters(s, node).size() < s.constitution().voters.size();
}

bool can_give_up_vote(const state& s, const node_name& node) {
  if (!quorum_depends_on(s, node)) return false;
  const auto& c = s.config().value;
  const auto others = other_online_voters(s, node);
  const auto may_go = [&](const node_name& other) {
    return fencing_ordered(s, other) != nullptr || is_being_fenced(s, other) || leaves_alone(s, other);
  };
  const auto can_lead = [&](const node_name& other) {
    return !config::is_restricted(c, other) && !config::is_witness(c, other);
  };
  return std::ranges::none_of(others, may_go) && std::ranges::any_of(others, can_lead);
}

bool gives_up_vote(const state& s, const node_name& node) {
  return fencing_ordered(s, node) != nullptr && can_give_up_vote(s, node) &&
         !conflict_detail::rebooting_voter(s, s.now());
}

std::optional<stamp> next_vote_release(const state& s) {
  for (const auto& v : s.constitution().voters)
    if (fencing_ordered(s, v.node) != nullptr && can_give_up_vote(s, v.node))
      if (auto awaited = conflict_detail::rebooting_voter(s, s.now())) return awaited->until;
  return std::nullopt;
}

bool stays_off_when_fenced(const state& s, const node_name& node) {
  return std::ranges::any_of(s.config().value.devices,
                             [&](const auto& d) { return !d.reboot && config::switches_power_of(d, node); });
}

bool fencing_would_end_quorum(const state& s, const node_name& node) {
  return quorum_depends_on(s, node) && stays_off_when_fenced(s, node);
}

} // namespace troupe::cluster
