#include "actors/address/hook_queue.hpp"

#include "messages/types/assert.hpp"
#include "messages/types/backoff.hpp"

#include <algorithm>
#include <utility>

namespace troupe::address {

// A hook remains the same one when its limits or its place in the list change.
static bool is_same_hook(const config::hook& a, const config::hook& b) {
  return a.command == b.command && a.user == b.user;
}

hook_queue::hook_queue(std::vector<config::hook> hooks, const std::optional<hook_record>& saved)
  : hooks_(std::move(hooks)) {
  if (!saved) return;
  state_ = saved->state;
  was_interrupted_ = !saved->is_complete;
  if (saved->failure && saved->failure->position < hooks_.size())
    failures_.push_back({hooks_[saved->failure->position], saved->failure->cause});
}

std::optional<std::size_t> hook_queue::position_of(const config::hook& h) const {
  for (std::size_t i = 0; i < hooks_.size(); ++i)
    if (is_same_hook(hooks_[i], h)) return i;
  return std::nullopt;
}

void hook_queue::configure(std::vector<config::hook> hooks) {
  hooks_ = std::move(hooks);
  if (retry_at_ && !position_of(to_run_.front())) drop_retry();
  std::erase_if(to_run_, [&](const config::hook& h) { return !position_of(h); });
  std::erase_if(failures_, [&](const past_failure& f) { return !position_of(f.of); });
}

void hook_queue::assume(hook_state state) {
  TROUPE_ASSERT(!running_ && !waiting_ && to_run_.empty(), "only the first state is assumed");
  state_ = state;
  was_interrupted_ = false;
}

void hook_queue::observe(hook_state state, bool again, instant now) {
  if (waiting_) {
    waiting_->state = state;
  } else if (std::exchange(was_interrupted_, false) || again || state != state_) {
    waiting_ = waiting_state{state, now + old_round_limit};
    drop_retry();
  }
}

void hook_queue::end_retries() {
  may_retry_ = false;
  drop_retry();
}

void hook_queue::clean_up() {
  std::erase_if(failures_, [&](const past_failure& f) { return !state_ || !f.of.on.contains(*state_); });
  if (retry_at_) retry_at_ = instant{};
  for (const auto& f : failures_) {
    const auto is_same = [&](const config::hook& h) { return is_same_hook(h, f.of); };
    if (!waiting_ && !(running_ && is_same(*running_)) && std::ranges::none_of(to_run_, is_same))
      to_run_.push_back(hooks_.at(position_of(f.of).value()));
  }
}

void hook_queue::drop_retry() {
  if (!std::exchange(retry_at_, std::nullopt)) return;
  to_run_.pop_front();
  retries_done_ = 0;
}

void hook_queue::begin_round() {
  const auto state = std::exchange(waiting_, std::nullopt).value().state;
  previous_ = std::exchange(state_, state);
  to_run_.clear();
  for (const auto& h : hooks_)
    if (h.on.contains(state)) to_run_.push_back(h);
  for (auto& f : failures_) f.is_of_this_round = false;
}

std::optional<hook_step> hook_queue::next(instant now) {
  const bool is_overdue = waiting_ && now >= waiting_->begins_by;
  if (running_) {
    if (!is_overdue || std::exchange(is_being_killed_, true)) return std::nullopt;
    return kill_hook{};
  }
  if (is_paused_) return std::nullopt;
  if (is_overdue || (waiting_ && to_run_.empty())) begin_round();
  if (to_run_.empty() || (retry_at_ && now < *retry_at_)) return std::nullopt;
  retry_at_.reset();
  running_ = std::move(to_run_.front());
  to_run_.pop_front();
  return start_hook{*running_, state_.value(), previous_};
}

void hook_queue::ended(std::optional<std::string> failure, instant now) {
  TROUPE_ASSERT(running_.has_value(), "a hook was running");
  auto h = std::exchange(running_, std::nullopt).value();
  is_being_killed_ = false;
  const auto retries_done = std::exchange(retries_done_, 0);
  // A success does not hide the failure of another hook of the same round.
  std::erase_if(failures_,
                [&](const past_failure& f) { return is_same_hook(f.of, h) || (!failure && !f.is_of_this_round); });
  if (!failure || !position_of(h)) return;
  failures_.push_back({h, std::move(*failure), true});
  if (waiting_ || !may_retry_ || retries_done >= h.retries) return;
  retries_done_ = retries_done + 1;
  retry_at_ = now + backoff_delay(first_retry_pause, retries_done, max_retry_pause);
  to_run_.push_front(std::move(h));
}

std::optional<instant> hook_queue::next_deadline() const {
  if (running_) return waiting_ && !is_being_killed_ ? std::optional(waiting_->begins_by) : std::nullopt;
  return is_paused_ ? std::nullopt : retry_at_;
}

bool hook_queue::is_idle() const {
  return !running_ && (is_paused_ || (!waiting_ && to_run_.empty()));
}

std::optional<hook_record> hook_queue::record() const {
  if (!state_) return std::nullopt;
  return hook_record{*state_, !was_interrupted_ && !running_ && !waiting_ && to_run_.empty(), failure()};
}

std::optional<failed_hook> hook_queue::failure() const {
  if (failures_.empty()) return std::nullopt;
  return failed_hook{position_of(failures_.back().of).value(), failures_.back().cause};
}

} // namespace troupe::address
