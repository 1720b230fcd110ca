#include "actors/consensus/own_progress.hpp"

#include "messages/types/assert.hpp"

#include <algorithm>

namespace troupe::consensus {

own_progress::own_progress(const options& limits, instant now)
  : limits_(limits)
  , finished_at_(now)
  , advanced_at_(now)
  , cluster_advanced_at_(now) {}

void own_progress::journal_opened(instant now) {
  last_latency_ = now - finished_at_;
  finished_at_ = now;
}

void own_progress::write_issued(sync_token newest, instant now) {
  if (newest <= issued_) return;
  issued_ = newest;
  pending_.push_back({newest, now});
}

void own_progress::write_finished(sync_token token, instant now) {
  while (!pending_.empty() && pending_.front().token <= token) {
    last_latency_ = now - pending_.front().issued_at;
    pending_.pop_front();
  }
  finished_at_ = now;
  disk_stall_ = {};
}

void own_progress::journal_closed() {
  pending_.clear();
  last_latency_ = {};
  disk_stall_ = {};
}

bool own_progress::observe(slot_number chosen, slot_number newest, instant now) {
  TROUPE_ASSERT(chosen <= newest, "the newest known slot includes this replica's own log");
  if (newest > newest_) {
    // A healthy cluster commits at least once per options.stall. A longer gap is not this node's fault.
    const auto step = std::min(now - cluster_advanced_at_, limits_.stall);
    const auto blocked = disk_blocked_for(now);
    disk_stall_ += std::min(step, blocked);
    if (chosen < newest_ && blocked < limits_.stall_limit) network_stall_ += step;
    newest_ = newest;
    cluster_advanced_at_ = now;
  }
  if (chosen == chosen_) return false;
  chosen_ = chosen;
  advanced_at_ = now;
  network_stall_ = {};
  return true;
}

duration own_progress::write_latency(instant now) const {
  return pending_.empty() ? last_latency_ : std::max(last_latency_, now - pending_.front().issued_at);
}

duration own_progress::disk_blocked_for(instant now) const {
  return pending_.empty() ? duration{} : now - std::max(finished_at_, pending_.front().issued_at);
}

bool own_progress::latency_outdated(instant now) const {
  return pending_.empty() && now >= finished_at_ + limits_.stall;
}

stall_cause own_progress::cause(instant now) const {
  const bool prevents_commits = disk_slow(now) && log_idle_for(now) >= limits_.stall_notice;
  if (disk_blocked_for(now) >= limits_.stall_notice) return stall_cause::disk;
  if (network_stall_ >= limits_.stall_notice) return stall_cause::network;
  return prevents_commits && !latency_outdated(now) ? stall_cause::disk : stall_cause::none;
}

bool own_progress::over_limit() const {
  return std::max(disk_stall_, network_stall_) >= limits_.stall_limit;
}

} // namespace troupe::consensus
