#include "actors/consensus/peer_progress.hpp"

#include <algorithm>
#include <utility>

namespace troupe::consensus {

const peer_progress::peer* peer_progress::find(const node_name& node) const {
  const auto found = peers_.find(node);
  return found == peers_.end() ? nullptr : &found->second;
}

bool peer_progress::is_recent(std::optional<instant> at, instant now) const {
  return at && now < *at + limits_.report_lifetime;
}

void peer_progress::readmit(peer& p) {
  p.excluded = exclusion::none;
  p.disk_stall = {};
  p.network_stall = {};
}

void peer_progress::received(const node_name& from, const message& m, const local_state& local, instant now) {
  if (!is_periodic(m.body)) { // it came over TCP
    const auto found = peers_.find(from);
    if (found == peers_.end()) return;
    found->second.heard_at = now;
    found->second.network_stall = {};
    if (found->second.excluded == exclusion::network) readmit(found->second);
    return;
  }
  auto& p = peers_[from];
  p.heard_at = now;
  if (!m.progress || p.asked_at <= now - m.progress->unheard) p.asked_at.reset();
  if (std::holds_alternative<pre_vote_answer>(m.body)) p.answered_at = now;
  auto verdict = exclusion::none;
  if (m.progress && m.progress->blocked && voters_.find(from, m.sender) != nullptr) {
    // An excluded node gets no answers, and a node with a slow disk may never get to ask.
    const bool explained = m.progress->disk_slow || local.disk_slow || m.progress->excludes != exclusion::none;
    if (explained || is_recent(p.answered_at, now)) p.blocked_at = now;
    counting_ = true;
    count_stall(p, *m.progress, local, now);
    verdict = decide(p, *m.progress, local, now);
  }
  if (verdict == exclusion::none && p.excluded != exclusion::none) readmit(p);
  p.excluded = verdict;
  p.report = m.progress;
  p.reported_at = now;
}

void peer_progress::count_stall(peer& p, const progress_report& report, const local_state& local, instant now) const {
  if (!is_recent(p.reported_at, now)) {
    if (p.excluded == exclusion::none) readmit(p);
    return;
  }
  if (!local.blocked || local.disk_slow) return;
  if (report.disk_slow)
    p.disk_stall += now - p.reported_at;
  else if (is_recent(p.answered_at, now))
    p.network_stall += now - p.reported_at;
}

exclusion peer_progress::decide(const peer& p, const progress_report& report, const local_state& local,
                                instant now) const {
  if (!local.may_exclude || report.excludes == exclusion::requested) return exclusion::none;
  if (p.excluded == exclusion::requested)
    return p.silent_at_request || now >= p.request_ends ? exclusion::none : exclusion::requested;
  if (local.disk_slow) return exclusion::none;
  const bool has_other_cause = p.excluded != exclusion::none && p.excluded != exclusion::deaf;
  if (!has_other_cause && local.blocked && !local.trusts_deaf && is_deaf(p, report, now)) return exclusion::deaf;
  if (report.disk_slow) return p.disk_stall >= limits_.stall_limit ? exclusion::disk : exclusion::none;
  // Neither end can tell whose fault a blocked connection is. Both take turns to fence, so they must start together.
  const auto limit = report.excludes == exclusion::network ? limits_.stall_notice : limits_.stall_limit;
  return p.excluded == exclusion::network || p.network_stall >= limit ? exclusion::network : exclusion::none;
}

// A node that excludes this one counts its turns from the exclusion, whatever it hears.
bool peer_progress::is_deaf(const peer& p, const progress_report& report, instant now) const {
  return report.excludes == exclusion::none && p.asked_at && now >= *p.asked_at + limits_.leader_silence / 2;
}

void peer_progress::asked(const node_name& node, instant now) {
  if (const auto found = peers_.find(node); found != peers_.end() && !found->second.asked_at)
    found->second.asked_at = now;
}

void peer_progress::reported_off(const node_name& node, instant now) {
  if (const auto found = peers_.find(node); found != peers_.end()) found->second.off_at = now;
}

std::chrono::milliseconds peer_progress::long_silence_of(const node_name& node, instant now) const {
  const auto* p = find(node);
  if (p == nullptr || now < p->heard_at + limits_.leader_silence) return {};
  return std::chrono::floor<std::chrono::milliseconds>(now - p->heard_at);
}

bool peer_progress::has_fallen_silent(const node_name& node, instant now) const {
  const auto* p = find(node);
  return p == nullptr || now >= p->heard_at + report_gap();
}

bool peer_progress::outlives_power_off(const node_name& node, instant now) const {
  const auto* p = find(node);
  return p != nullptr && p->off_at && now >= *p->off_at + report_gap();
}

void peer_progress::log_advanced() {
  if (!std::exchange(counting_, false)) return;
  for (auto& [node, p] : peers_) readmit(p);
}

void peer_progress::keep_only(const std::vector<node_name>& sorted) {
  std::erase_if(peers_, [&](const auto& p) { return !std::ranges::binary_search(sorted, p.first); });
}

void peer_progress::request_fencing(const node_name& target, instant now) {
  const bool silent = !is_reachable(target, now);
  auto& p = peers_[target];
  p.silent_at_request = silent;
  p.may_be_fencing = !is_recent(p.answered_at, now) || p.excluded == exclusion::network;
  p.excluded = exclusion::requested;
  p.request_ends = now + fence_request_lifetime;
  counting_ = true;
}

void peer_progress::cancel_fence_requests() {
  for (auto& [node, p] : peers_)
    if (p.excluded == exclusion::requested) readmit(p);
}

exclusion peer_progress::exclusion_of(const node_name& node) const {
  const auto* p = counting_ ? find(node) : nullptr;
  return p == nullptr ? exclusion::none : p->excluded;
}

bool peer_progress::is_reachable(const node_name& node, instant now) const {
  const auto* p = find(node);
  return p != nullptr && p->report && is_recent(p->reported_at, now);
}

bool peer_progress::is_blocked(const node_name& node, instant now) const {
  const auto* p = find(node);
  return p != nullptr && is_recent(p->blocked_at, now);
}

bool peer_progress::gives_way(const node_name& node, instant now) const {
  const auto* p = find(node);
  if (p == nullptr || !is_reachable(node, now)) return false;
  return p->excluded == exclusion::disk || (p->excluded == exclusion::requested && !p->may_be_fencing);
}

bool peer_progress::must_give_way(instant now) const {
  return std::ranges::any_of(voters_.voters(), [&](const voter& v) {
    const auto* p = find(v.node);
    return p != nullptr && p->report && is_recent(p->reported_at, now) && p->report->excludes != exclusion::none &&
           p->excluded == exclusion::none;
  });
}

stall_cause peer_progress::withdrawn_for(const node_name& node) const {
  const auto* p = find(node);
  return p != nullptr && p->report && p->report->withdrawn ? p->report->cause : stall_cause::none;
}

bool peer_progress::all_voters_report() const {
  return std::ranges::all_of(voters_.voters(), [&](const voter& v) {
    const auto* p = find(v.node);
    return p == nullptr || p->report.has_value();
  });
}

bool peer_progress::quorum_blocked(const voter* own, instant now) const {
  voter_set blocked;
  if (own != nullptr) blocked.add(own->journal);
  for (const auto& v : voters_.voters())
    if (is_blocked(v.node, now)) blocked.add(v.journal);
  return voters_.quorum(blocked);
}

std::vector<stalled_node> peer_progress::stalled(instant now) const {
  std::vector<stalled_node> list;
  for (const auto& [node, p] : peers_) {
    if (!p.report || !is_recent(p.reported_at, now)) continue;
    auto cause = p.report->cause;
    if (p.report->disk_slow && p.disk_stall >= limits_.stall_notice) cause = stall_cause::disk;
    if (cause == stall_cause::none && p.network_stall >= limits_.stall_notice) cause = stall_cause::network;
    if (cause != stall_cause::none) list.push_back({node, cause});
  }
  return list;
}

} // namespace troupe::consensus
