#include "actors/fencing/device_work.hpp"

#include "agents/fence/shutting_out.hpp"
#include "messages/config/storage_fencing.hpp"
#include "messages/types/assert.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <tuple>

namespace troupe::fencing {

namespace fence = agents::fence;

device_work::device_work(config::fence_device device, fence::installation where, instant first_check, node_name self)
  : device_(std::move(device))
  , where_(std::move(where))
  , check_at_(first_check)
  , self_(std::move(self)) {
  follow_targets();
}

// Another device or node may do it then. Nobody else would switch a machine on again.
static bool may_expire(const job& j) {
  return j.what != aim::on || j.storage;
}

// --- what comes in ---

device_work::outputs device_work::take(instant now, const job& j) {
  if (retired_) return {job_over{j, false, false, "the device is no longer configured"}};
  if (queue_.size() >= max_jobs) return {job_over{j, false, false, "too many requests are queued for the device"}};
  outputs out;
  enqueue({j, now});
  share_silence(j.target, out);
  give_way(out);
  if (!j.yields) cancel_power_ons(now, j.target, out);
  preempt(now, out);
  go_on(now, out);
  return out;
}

device_work::outputs device_work::withdraw(instant now, log_index attempt) {
  outputs out;
  for (const auto& w : queue_)
    if (w.what.attempt == attempt) out.push_back(job_over{w.what, false, false, "canceled before it started"});
  std::erase_if(queue_, [&](const waiting& w) { return w.what.attempt == attempt; });
  auto* at = std::get_if<working>(&now_);
  if (at != nullptr && at->what.attempt == attempt) {
    next_from_ = now; // what waits may be withdrawn by the same news, in the next message
    if (at->what.survey) return interrupt(now, false, out), out;
    at->withdrawn = true;
    at->repeat = false;
    if (at->core) carry(now, at->core->cancel(), out);
  }
  return out;
}

device_work::outputs device_work::configure(instant now, config::fence_device device, instant check) {
  TROUPE_ASSERT(device.name == device_.name, "a device is configured as another one");
  outputs out;
  next_.emplace(std::move(device), check);
  go_on(now, out);
  return out;
}

device_work::outputs device_work::retire(instant now) {
  outputs out;
  retired_ = true;
  for (const auto& w : std::exchange(queue_, {}))
    out.push_back(job_over{w.what, false, false, "the device is no longer configured"});
  give_way(out);
  if (auto* at = std::get_if<working>(&now_)) {
    if (at->what.survey) return interrupt(now, false, out), out;
    at->withdrawn = true;
    at->repeat = false;
    if (at->core) carry(now, at->core->cancel(), out);
  }
  return out;
}

device_work::outputs device_work::tick(instant now) {
  outputs out;
  next_from_.reset();
  if (auto* at = std::get_if<working>(&now_); at != nullptr && at->core) carry(now, at->core->tick(now), out);
  notice_silence(now, out);
  expire(now, out);
  go_on(now, out);
  return out;
}

std::optional<instant> device_work::next_deadline() const {
  if (next_from_) return next_from_;
  if (std::holds_alternative<idle>(now_)) return retired_ ? std::nullopt : std::optional(check_at_);
  std::optional<instant> first;
  if (const auto* at = std::get_if<working>(&now_); at != nullptr && at->core) first = at->core->due();
  auto consider = [&](instant when) { first = std::min(first.value_or(when), when); };
  if (auto silent = silent_from()) consider(*silent);
  for (const auto& w : queue_)
    if (may_expire(w.what)) consider(w.since + device_.budget);
  return first;
}

device_status device_work::status() const {
  device_status s{device_, {}, since_, queue_.size(), good_, reported_.trouble, checked_, last_, tests_requested_, last_test_};
  if (const auto* at = std::get_if<working>(&now_)) s.at = at->what;
  return s;
}

// --- what to do next ---

void device_work::go_on(instant now, outputs& out) {
  if (!std::holds_alternative<idle>(now_) || next_from_) return;
  TROUPE_ASSERT(!call_ && !beside_, "a call is under way and nobody waits for it");
  if (next_) {
    if (next_->first.agent != device_.agent) {
      described_.reset();
      found_at_ = 0;
      usual_status_.reset();
    }
    patience_ = {};
    off_failed_at_.reset();
    std::tie(device_, check_at_) = *std::exchange(next_, std::nullopt);
    check_pause_ = check_again;
    follow_targets();
  }
  since_ = now;
  if (!queue_.empty()) {
    now_ = working{.what = queue_.front().what, .core = {}, .silent = queue_.front().silent};
    queue_.pop_front();
    if (described_) return begin_job(now, out);
  } else if (bool tests = tests_requested_ > last_test_.number; !retired_ && (tests || now >= check_at_)) {
    now_ = checking{.test = tests ? tests_requested_ : 0};
    if (described_) return check(now, out);
  } else {
    return;
  }
  start(now, {.what = fence::action::metadata, .timeout = device_.timeout, .stem = "metadata"}, out);
}

void device_work::begin_job(instant now, outputs& out) {
  auto& at = std::get<working>(now_);
  if (at.withdrawn) return end_job(now, false, false, "canceled before it started", out);
  if (at.what.storage != config::shuts_out(device_))
    return end_job(now, false, false, "the device's `proves` setting has changed", out);
  if (auto why = fence::unfit(device_, description()); !why.empty())
    return end_job(now, false, false, std::move(why), out, false);
  if (at.what.survey) at.usual_reading = usual_reading(at.what.target);
  auto asked = fence::times_of(device_.params, description());
  bool lets_in = at.what.storage && at.what.what == aim::on; // probes wait for its first word; it is tried again
  // The status of SBD would wait for a pending message.
  auto rejoin_wait = has_power_plugs(device_) ? at.what.rejoin_wait : duration{};
  bool just_failed = off_failed_at_ && now < *off_failed_at_ + off_failure_counts_for;
  bool read_first = has_power_plugs(device_) && (at.what.read_first || (just_failed && rejoin_wait > duration{}));
  at.core.emplace(fence::attempt::rules{.what = at.what.what,
                                        .retries = lets_in || at.what.single_try ? 0 : device_.retries,
                                        .timeout = std::max(device_.timeout, asked.call),
                                        .budget = std::min(device_.budget, at.what.budget.value_or(device_.budget)),
                                        .delay = asked.delay,
                                        .plugs = fence::plugs_of(device_, at.what.target, description()).size(),
                                        .patience = patience_,
                                        .gate = device_.timeout,
                                        .read_first = read_first,
                                        .rejoin_wait = rejoin_wait,
                                        .just_read = at.what.just_read});
  carry(now, at.core->begin(now), out);
}

// A job does not wait for a check. What only reads the agent's own description is let end: the job needs it.
void device_work::give_way(outputs& out) {
  auto* check = std::get_if<checking>(&now_);
  if (check == nullptr || check->gives_way) return;
  check->gives_way = true;
  if (call_ && call_->what != fence::action::metadata) out.push_back(end_call{call_->scope});
}

void device_work::expire(instant now, outputs& out) {
  auto is_over = [&](const waiting& w) { return may_expire(w.what) && now >= w.since + device_.budget; };
  for (const auto& w : queue_)
    if (is_over(w)) out.push_back(job_over{w.what, false, false, "the device was busy until its budget ran out"});
  std::erase_if(queue_, is_over);
}

} // namespace troupe::fencing
