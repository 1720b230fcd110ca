#include "agents/fence/attempt.hpp"

#include "messages/types/assert.hpp"
#include "messages/types/backoff.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>

namespace troupe::agents::fence {

namespace attempt_detail {

constexpr std::string_view unwanted = "canceled: no longer needed";

action first_call(aim what) {
  constexpr std::array calls{action::off, action::status, action::on, action::status};
  return calls.at(static_cast<std::size_t>(what));
}

// Whoever ended it: a call that is ended before it is done has run out of time.
outcome as_seen(const outcome& how, bool ended_by_us) {
  auto seen = how;
  if (auto* e = std::get_if<exited>(&seen); e != nullptr && ended_by_us && e->status != 0) e->timed_out = true;
  return seen;
}

} // namespace attempt_detail

using namespace attempt_detail;

std::string_view name_of(aim a) {
  constexpr std::array<std::string_view, 4> names{"off", "confirm off", "on", "confirm on"};
  return names.at(static_cast<std::size_t>(a));
}

duration longest_attempt(const config::fence_device& d, const node_name& target) {
  auto plugs = static_cast<std::int64_t>(plugs_of(d, target, nullptr).size());
  static_assert(longest_asked <= longest_off);
  return d.budget + plugs * (times_of(d.params, nullptr).delay + std::max(d.timeout, longest_off) + d.timeout);
}

attempt::attempt(const rules& r)
  : rules_(r)
  , patience_(std::max(r.timeout, r.patience)) {
  TROUPE_ASSERT(r.plugs > 0, "a target without a plug would be off before anything was read");
}

std::vector<attempt::output> attempt::begin(instant now) {
  TROUPE_ASSERT(calls_ == 0, "an attempt begins once");
  ends_ = now + rules_.budget;
  if (rules_.what == aim::off) ends_ += rules_.delay;
  must_read_ = rules_.what == aim::off && rules_.read_first;
  return must_read_ && rules_.just_read != power::unknown ? off_after_reading(now, rules_.just_read) : next_try(now);
}

std::vector<attempt::output> attempt::next_try(instant now) {
  return next_call(now, must_read_ ? action::status : first_call(rules_.what));
}

std::vector<attempt::output> attempt::answered(instant now, std::uint64_t number, const outcome& how) {
  auto* open = std::get_if<calling>(&now_);
  if (open == nullptr || number == 0) return {};
  if (open->looking == number) return looked(now, *open, how);
  if (open->number != number || open->has_ended) return {};
  auto plug = open->plug;
  if (open->what == action::status) return must_read_ ? read_before_off(now, plug, how) : read_back(now, plug, how);
  if (open->what == action::off) return off_ended(now, *open, how);
  if (auto why = failure_of(how); !why.empty()) return again(now, std::move(why));
  return plug + 1 < rules_.plugs ? next_call(now, action::on, plug + 1) : end(true, {});
}

std::vector<attempt::output> attempt::tick(instant now) {
  if (auto* open = std::get_if<calling>(&now_); open != nullptr && open->what == action::off) return tend(now, *open);
  const auto* pause = std::get_if<pausing>(&now_);
  if (pause == nullptr || now < pause->until) return {};
  if (rules_.what != aim::off || now <= pause->until + retry_pause) return next_try(now);
  // This machine has stood still, and the withdrawal of the attempt may be among its unread messages.
  if (now + retry_pause >= ends_) return end(false, "this node was delayed until the device's budget had run out");
  now_ = pausing{now + retry_pause};
  return {};
}

std::vector<attempt::output> attempt::cancel() {
  cancelled_ = true;
  if (auto* open = std::get_if<calling>(&now_)) {
    open->until = std::min(open->until, open->in_time);
    open->longest = std::min(open->longest, open->in_time);
  }
  if (!std::holds_alternative<pausing>(now_)) return {};
  return end(false, std::string(unwanted));
}

std::optional<instant> attempt::due() const {
  if (const auto* pause = std::get_if<pausing>(&now_)) return pause->until;
  const auto* open = std::get_if<calling>(&now_);
  if (open == nullptr || open->what != action::off || open->has_ended || open->ended_by_us) return {};
  return open->look && open->looking == 0 ? std::min(*open->look, open->until) : open->until;
}

std::vector<attempt::output> attempt::read_before_off(instant now, std::size_t plug, const outcome& how) {
  if (cancelled_) return end(false, std::string(unwanted));
  auto read = read_status(how);
  bool may_rejoin = rules_.rejoin_wait > duration{};
  if (read.is == power::unknown && may_rejoin) return again(now, "cannot read the power state: " + read.why);
  if (read.is == power::off && plug + 1 < rules_.plugs) return next_call(now, action::status, plug + 1);
  return off_after_reading(now, read.is);
}

std::vector<attempt::output> attempt::off_after_reading(instant now, power is) {
  must_read_ = false;
  was_off_ = is == power::off && failures_ == 0;
  if (is != power::on || rules_.rejoin_wait == duration{}) return next_call(now, action::off);
  now_ = pausing{now + rules_.rejoin_wait};
  return {};
}

// --- an `off` that is under way ---

std::vector<attempt::output> attempt::tend(instant now, calling& off) {
  if (off.has_ended || off.ended_by_us) return {};
  if (now >= off.until) {
    off.ended_by_us = true;
    return {end_call{off.number}};
  }
  if (off.looking != 0 || !off.look || now < *off.look) return {};
  off.look.reset();
  off.looking = ++calls_;
  return {make_call{off.looking, action::status, off.plug, std::min(rules_.timeout, quick_look)}};
}

std::vector<attempt::output> attempt::looked(instant now, calling& off, const outcome& how) {
  off.looking = 0;
  auto read = read_status(how);
  if (off.has_ended) { // the look reads it back
    auto plug = off.plug;
    if (read.is == power::off && rules_.plugs == 1) return end(true, {});
    return after_off(now, plug);
  }
  if (read.is == power::off) off.until = std::min(off.until, now + wound_up);
  if (read.is == power::on) {
    off.until = off.longest;
    off.look = now + look_again;
  }
  return {};
}

std::vector<attempt::output> attempt::off_ended(instant now, const calling& off, const outcome& how) {
  auto seen = as_seen(how, off.ended_by_us);
  if (const auto* e = std::get_if<exited>(&seen)) too_short_ = too_short_ || e->timed_out;
  if (off_said_.empty()) off_said_ = failure_of(seen);
  if (first_error_.empty() && !off_said_.empty()) first_error_ = "off failed: " + off_said_;
  if (off.looking == 0) return after_off(now, off.plug);
  std::get<calling>(now_).has_ended = true;
  return {};
}

std::vector<attempt::output> attempt::after_off(instant now, std::size_t plug) {
  if (cancelled_) return end(false, std::string(unwanted));
  return plug + 1 < rules_.plugs ? next_call(now, action::off, plug + 1) : next_call(now, action::status);
}

// --- after it ---

std::vector<attempt::output> attempt::read_back(instant now, std::size_t plug, const outcome& how) {
  auto read = read_status(how);
  if (rules_.what == aim::confirm_on) {
    if (read.is == power::off) return end(false, std::string(reads_as_off), true);
    if (read.is != power::on) return again(now, "cannot read the power state: " + read.why);
    return plug + 1 == rules_.plugs ? end(true, {}) : next_call(now, action::status, plug + 1);
  }
  if (read.is == power::off) {
    if (plug + 1 == rules_.plugs) return end(true, {});
    return cancelled_ ? end(false, std::string(unwanted)) : next_call(now, action::status, plug + 1);
  }
  auto why = read.is == power::on ? std::string("the device still reports the node as on") : "cannot read the power state: " + read.why;
  if (rules_.what == aim::confirm_off && read.is == power::on) return end(false, std::string(reads_as_on), true);
  if (!off_said_.empty()) why = "off failed: " + off_said_ + (off_said_ == read.why ? "" : "; " + why);
  if (read.is == power::on && too_short_) {
    patience_ = std::max(patience_, next_backoff(patience_, longest_off));
    return end(false, fmt::format("{} (tries: {})", why, ++failures_));
  }
  if (rules_.what != aim::off || rules_.rejoin_wait == duration{}) return again(now, std::move(why));
  must_read_ = read.is == power::unknown;
  bool is_back = !must_read_ && !off_said_.empty();
  return again(now, std::move(why), is_back ? std::max(retry_pause, rules_.rejoin_wait) : retry_pause);
}

std::vector<attempt::output> attempt::again(instant now, std::string why, duration pause) {
  if (cancelled_) return end(false, std::string(unwanted));
  if (first_error_.empty()) first_error_ = why;
  if (failures_++ >= rules_.retries) return end(false, fmt::format("{} (tries: {})", why, failures_));
  if (now + pause >= ends_)
    return end(false, fmt::format("{} (tries: {}; the device's budget has run out)", why, failures_));
  now_ = pausing{now + pause};
  return {};
}

std::vector<attempt::output> attempt::next_call(instant now, action what, std::size_t plug) {
  calling next{.number = ++calls_, .what = what, .plug = plug};
  auto timeout = what == action::status && too_short_ ? std::min(rules_.timeout, quick_look) : rules_.timeout;
  if (what == action::off) {
    if (plug == 0) {
      off_said_.clear();
      too_short_ = false;
    }
    next.in_time = now + (rules_.gate > duration{} ? std::min(rules_.gate, rules_.timeout) : rules_.timeout);
    next.until = now + rules_.delay + patience_;
    next.longest = std::max(next.until, now + rules_.delay + next_backoff(patience_, longest_off));
    next.look = next.until - std::min(patience_ / 2, quick_look);
    timeout = next.longest - now;
  }
  now_ = next;
  return {make_call{next.number, what, plug, timeout}};
}

std::vector<attempt::output> attempt::end(bool reached, std::string note, bool opposite_state) {
  now_ = ended{};
  return {over{reached, std::move(note), opposite_state}};
}

} // namespace troupe::agents::fence
