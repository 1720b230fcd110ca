#include "actors/address/renewal.hpp"

#include "actors/address/timing.hpp"
#include "actors/cluster/addresses/address_leases.hpp"
#include "messages/types/assert.hpp"

#include <utility>

namespace troupe::address {

void renewal::follow(const lease_record* lease, instant now) {
  TROUPE_ASSERT(lease == nullptr || lease->revoked || !lease->terms.empty(), "every lease has terms");
  std::optional<goal> next;
  if (lease != nullptr && !lease->revoked) next = goal{lease->id, lease->terms.back(), lease->expired};
  if (next == goal_) return;
  goal_ = std::move(next);
  round_.reset();
  last_answer_.clear();
  if (goal_)
    for (const auto& voter : goal_->terms.voters) last_answer_[voter] = now;
  tests_ = goal_ && goal_->expired;
  next_round_ = last_success_ = now;
}

bool renewal::has_enough_answers() const {
  const auto voters = goal_->terms.voters.size();
  return bugs_.needs_no_grants ||
         round_->agreed.size() >= (bugs_.needs_all_grants ? voters : cluster::votes_to_grant(voters));
}

void renewal::end_overdue_round(instant now) {
  if (!round_ || now < round_->began + round_limit(length())) return;
  round_.reset();
  tests_ = tests_ || now >= last_success_ + length();
}

std::optional<duration> renewal::begin(instant now) {
  end_overdue_round(now);
  if (!goal_ || round_ || tests_ || goal_->expired || now < next_round_) return {};
  TROUPE_ASSERT(!swapping_, "a timer is not restarted while it becomes the active one");
  round_ = round{++last_round_, now, std::nullopt};
  next_round_ = now + renewal_interval(length());
  return length();
}

void renewal::timer_started(instant now) {
  if (round_ && !round_->send_at) round_->send_at = now;
}

std::optional<requests> renewal::to_send(instant now) {
  end_overdue_round(now);
  if (tests_ && !round_) round_ = round{++last_round_, now, now};
  if (!round_ || !round_->send_at || now < *round_->send_at || is_granted()) return {};
  round_->send_at = now + (tests_ ? renewal_interval(length()) / 2 : resend_interval(length()));
  requests out{{}, {goal_->lease, round_->number, tests_ ? std::chrono::milliseconds{} : goal_->terms.length}};
  for (const auto& voter : goal_->terms.voters)
    if (!round_->agreed.contains(voter)) out.to.push_back(voter);
  return out;
}

bool renewal::answered(const node_name& voter, const lease_answer& answer, instant now) {
  if (!last_answer_.contains(voter)) return false;
  const auto before = std::exchange(last_answer_.at(voter), now);
  if (round_ && round_->send_at && answer.round == round_->number && (answer.granted || tests_)) {
    round_->agreed.insert(voter);
    if (tests_ && has_enough_answers()) {
      round_.reset();
      tests_ = false;
      next_round_ = last_success_ = now;
    }
  }
  return now > before + round_limit(length());
}

bool renewal::is_granted() const {
  return round_ && round_->send_at && !tests_ && has_enough_answers();
}

void renewal::swap_begun() {
  TROUPE_ASSERT(is_granted(), "timers are swapped only after enough grants");
  TROUPE_ASSERT(!goal_->expired, "an expired lease is never renewed");
  swapping_ = timer{goal_->lease, goal_->terms, round_->began};
  last_success_ = round_->began;
  round_.reset();
}

void renewal::swapped() {
  TROUPE_ASSERT(swapping_, "a swap ends only after it has begun");
  active_ = std::exchange(swapping_, std::nullopt);
}

void renewal::fail(instant retry_at) {
  swapping_.reset();
  round_.reset();
  next_round_ = retry_at;
}

void renewal::timer_replaced(instant now) {
  if (active_) active_->began = std::min(active_->began, now - active_->terms.length);
}

std::optional<instant> renewal::overdue_at() const {
  return active_ ? std::optional(active_->began + round_limit(active_->terms.length)) : std::nullopt;
}

bool renewal::is_running(instant now) const {
  return goal_ && !goal_->expired && active_ && active_->lease == goal_->lease &&
         now < active_->began + active_->terms.length;
}

std::optional<instant> renewal::next_deadline(bool can_begin) const {
  if (!goal_) return {};
  if (!round_) return can_begin && !goal_->expired ? std::optional(next_round_) : std::nullopt;
  std::optional<instant> earliest = round_->began + round_limit(length());
  if (!is_granted()) keep_earlier(earliest, round_->send_at);
  return earliest;
}

} // namespace troupe::address
