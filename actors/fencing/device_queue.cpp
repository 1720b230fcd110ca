// Which job of a fence device goes first, and when a reading counts as silent. See device_work.hpp.
#include "actors/fencing/device_work.hpp"
#include "messages/types/assert.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::fencing {

namespace queue_detail {

enum class urgency : std::uint8_t { silent_reading, power_on, failover };

urgency urgency_of(const job& j, bool silent) {
  if (silent) return urgency::silent_reading;
  return j.yields ? urgency::power_on : urgency::failover;
}

} // namespace queue_detail

void device_work::enqueue(waiting w) {
  using queue_detail::urgency_of;
  const auto comes_later = [own = urgency_of(w.what, w.silent)](const waiting& other) {
    return urgency_of(other.what, other.silent) < own;
  };
  const auto place = std::ranges::find_if(queue_, comes_later);
  queue_.insert(place, std::move(w));
}

// An `on` must not follow a newer `off` of its target.
void device_work::cancel_power_ons(instant now, const node_name& target, outputs& out) {
  const auto is_outdated = [&](const job& j) { return j.yields && j.target == target; };
  for (const auto& w : queue_)
    if (is_outdated(w.what)) out.emplace_back(job_over{w.what, false, false, "canceled: the node is being fenced"});
  std::erase_if(queue_, [&](const waiting& w) { return is_outdated(w.what); });
  if (auto* at = std::get_if<working>(&now_); at != nullptr && is_outdated(at->what)) interrupt(now, false, out);
}

void device_work::preempt(instant now, outputs& out) {
  using queue_detail::urgency_of;
  const auto* at = std::get_if<working>(&now_);
  if (at == nullptr || at->withdrawn || queue_.empty()) return;
  if (urgency_of(at->what, at->silent) < urgency_of(queue_.front().what, queue_.front().silent))
    interrupt(now, true, out);
}

// Only for a reading or an `on`. An interrupted `off` would leave the power in an unknown state.
void device_work::interrupt(instant now, bool repeat, outputs& out) {
  auto& at = std::get<working>(now_);
  TROUPE_ASSERT(at.what.what != aim::off, "an `off` is interrupted");
  at.repeat = repeat;
  if (std::exchange(at.withdrawn, true) || !at.core) return;
  if (call_) out.emplace_back(end_call{call_->scope});
  carry(now, at.core->cancel(), out);
}

duration device_work::usual_reading(const node_name& target) const {
  return std::ssize(agents::fence::plugs_of(device_, target, description())) * usual_status_.value_or(duration{});
}

duration device_work::answer_wait(const node_name& target) const {
  return usual_status_ ? std::max(least_answer_wait, answer_wait_factor * usual_reading(target)) : unknown_answer_wait;
}

std::optional<instant> device_work::silent_from() const {
  const auto* at = std::get_if<working>(&now_);
  if (at == nullptr || !at->what.survey || at->silent || at->withdrawn) return std::nullopt;
  return since_ + answer_wait(at->what.target);
}

void device_work::notice_silence(instant now, outputs& out) {
  const auto from = silent_from();
  if (!from || now < *from) return;
  auto& at = std::get<working>(now_);
  at.silent = true;
  report_silence(at.what, out);
  share_silence(at.what.target, out);
  preempt(now, out);
}

void device_work::report_silence(const job& reading, outputs& out) const {
  const auto waited = std::chrono::floor<std::chrono::seconds>(answer_wait(reading.target)).count();
  const auto note = fmt::format("cannot read the power state: no answer within {}s", waited);
  out.emplace_back(job_silent{reading, agents::fence::with_address(device_.params, note)});
}

std::vector<device_work::waiting> device_work::take_readings_of(const node_name& target) {
  const auto is_other = [&](const waiting& w) { return !w.what.survey || w.what.target != target; };
  const auto own = std::ranges::stable_partition(queue_, is_other);
  std::vector<waiting> taken(own.begin(), own.end());
  queue_.erase(own.begin(), own.end());
  return taken;
}

// A reading is withdrawn when its target answers, so all readings of a target belong to one silence. They do not
// interrupt each other, because the device may only be slow.
void device_work::share_silence(const node_name& target, outputs& out) {
  const auto* at = std::get_if<working>(&now_);
  if (at == nullptr || !at->silent || at->withdrawn || at->what.target != target) return;
  for (auto& each : take_readings_of(target)) {
    if (!std::exchange(each.silent, true)) report_silence(each.what, out);
    enqueue(std::move(each));
  }
}

// "Off" is a proof only if the reading began late enough, so only "on" answers the readings that wait.
void device_work::share_answer(job_over how, outputs& out) {
  if (!how.what.survey || !how.opposite_state) return;
  for (auto& each : take_readings_of(how.what.target)) {
    how.what = std::move(each.what);
    out.emplace_back(how);
  }
}

} // namespace troupe::fencing
