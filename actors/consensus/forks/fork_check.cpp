#include "actors/consensus/forks/fork_check.hpp"

#include "messages/types/assert.hpp"

#include <algorithm>

namespace troupe::consensus {

fork_check::fork_check(node_name self, boot_id boot)
  : self_(std::move(self))
  , boot_(boot) {}

void fork_check::update(const history_update& change) {
  TROUPE_ASSERT(change.configuration || !change.skips_slots, "a snapshot is described completely");
  if (change.skips_slots) milestones_.clear(), changes_.clear();
  if (change.last_change && (changes_.empty() || changes_.back() != *change.last_change))
    changes_.push_back(*change.last_change);
  if (changes_.size() > max_milestones) changes_.pop_front();
  auto latest = milestones_.empty() ? milestone{} : milestones_.back();
  if (change.configuration) {
    configuration_ = *change.configuration;
    if (is_provisional_) configuration_.version.fingerprint = 0;
    latest = std::max(latest, configuration_.version);
    members_.clear();
  }
  for (const auto& [node, history] : change.members) {
    members_[node] = history;
    latest = std::max(latest, history.join);
  }
  if (milestones_.empty() || milestones_.back() != latest) milestones_.push_back(latest);
  if (milestones_.size() > max_milestones) milestones_.pop_front();
}

log_summary fork_check::summary(const log_position& ours) const {
  log_summary out{.applied = applied_, .sole_voter = ours.sole_voter, .chosen = ours.chosen, .era = ours.era};
  if (!milestones_.empty()) out.latest = milestones_.back();
  if (is_provisional_ && out.latest.fingerprint == 0) out.applied = {}; // the peer then compares nothing
  if (auto own = members_.find(self_); own != members_.end()) {
    out.session = session_id{own->second.join.index.value};
    out.boot = own->second.boot;
    out.boot_is_running = out.boot == boot_;
  }
  return out;
}

bool fork_check::differs(const milestone& ours, const milestone& theirs) const {
  return is_provisional_ && ours.fingerprint == 0 ? ours.index != theirs.index : ours != theirs;
}

bool fork_check::has_forked(const node_name& peer, const log_summary& theirs, const log_position& ours) const {
  // A sole voter that leads is the first to know every decision.
  if (ours.sole_voter && ours.leads && (theirs.chosen > ours.chosen || theirs.era > ours.era)) return true;
  if (milestones_.empty() || theirs.applied == log_index{} || theirs.latest.index > applied_) return false;
  auto next = std::ranges::upper_bound(milestones_, theirs.applied, {}, &milestone::index);
  if (next != milestones_.begin()) return differs(*std::prev(next), theirs.latest);
  return contradicts_records(peer, theirs);
}

// The peer's log ends before the oldest milestone in memory. Only the present records are left to compare with.
bool fork_check::contradicts_records(const node_name& peer, const log_summary& theirs) const {
  auto is_missed = [&](const milestone& m) {
    return m.index >= theirs.latest.index && m.index <= theirs.applied && differs(m, theirs.latest);
  };
  if (is_missed(configuration_.version)) return true;
  if (std::ranges::any_of(members_, [&](const auto& m) { return is_missed(m.second.join); })) return true;

  auto found = members_.find(peer);
  if (found == members_.end() || theirs.boot.none()) return false;
  const auto& record = found->second;
  if (record.join.index <= theirs.applied) return record.join.index.value != theirs.session.value;
  if (record.boot == theirs.boot || std::ranges::count(record.dead, theirs.boot) > 0) return false;
  // A node that replays the log from its start names boots that the record has forgotten. It has no vote then.
  return theirs.boot_is_running || (theirs.sole_voter && record.dead_is_complete);
}

// A change before the fork is in both logs. So the log whose last change is later has one that the other log lacks.
bool fork_check::has_only_changes(const milestone& their_last_change) const {
  if (last_change().index <= their_last_change.index) return false;
  return their_last_change.index < changes_.front().index || std::ranges::binary_search(changes_, their_last_change);
}

bool fork_check::is_full_node() const {
  return std::ranges::count(configuration_.full_nodes, self_) > 0;
}

bool fork_check::joined_in_this_boot() const {
  auto own = members_.find(self_);
  return own != members_.end() && own->second.boot == boot_;
}

std::vector<node_name> fork_check::peers_to_ask() const {
  // On the first start after `troupe init` or `troupe recover`, the operator has just said who has the log.
  auto own = members_.find(self_);
  if (own == members_.end() || own->second.join.index < configuration_.recovered_at) return {};
  auto peers = configuration_.full_nodes;
  std::erase(peers, self_);
  return peers;
}

} // namespace troupe::consensus
