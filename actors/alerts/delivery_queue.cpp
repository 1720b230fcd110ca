#include "actors/alerts/delivery_queue.hpp"

#include "actors/alerts/fault_ends.hpp"
#include "messages/types/assert.hpp"
#include "messages/types/backoff.hpp"

#include <algorithm>
#include <utility>

namespace troupe::alerts {

void delivery_queue::push(event_ptr e) {
  auto oldest = std::ranges::find(entries_, false, &entry::failed_alone);
  if (!open_ && oldest != entries_.end() && choose() == nullptr) oldest->due = oldest_first_ = true;
  entries_.push_back({std::move(e)});
  if (entries_.size() <= max_kept) return;
  entries_.pop_front();
  ++dropped_;
}

const delivery_queue::entry* delivery_queue::choose() const {
  auto preferred = [&](const entry& e) { return e.due && (oldest_first_ ? !e.failed_alone : !e.expires); };
  auto found = std::ranges::find_if(entries_, preferred);
  if (found == entries_.end()) found = std::ranges::find_if(entries_, &entry::due);
  return found == entries_.end() ? nullptr : &*found;
}

event_ptr delivery_queue::next(instant now) {
  if (open_) return nullptr;
  dropped_ += std::erase_if(entries_, [&](const entry& e) { return e.expires && *e.expires <= now; });
  if (entries_.empty()) {
    rounds_ = 0;
    failure_.clear();
    return nullptr;
  }
  const auto* chosen = choose();
  if (chosen == nullptr && now < retry_at_) return nullptr;
  round_begins_ = chosen == nullptr;
  open_ = round_begins_ ? entries_.front().what : chosen->what;
  if (auto fault = fault_before(open_)) open_ = std::move(fault);
  return open_;
}

event_ptr delivery_queue::fault_before(const event_ptr& end) {
  if (!end->ends_fault) return nullptr;
  for (auto& e : entries_)
    if (ends(*end, *e.what) && !std::exchange(e.had_last_try, true)) return e.what;
  return nullptr;
}

void delivery_queue::ended(instant now, const call_result& result) {
  TROUPE_ASSERT(open_, "a call ended that was not started");
  auto sent = std::ranges::find(entries_, std::exchange(open_, nullptr), &entry::what);
  if (sent == entries_.end()) return; // dropped or forgotten during the call
  if (!result.failure.empty()) return failed(now, *sent, result);
  for (auto earlier = entries_.begin(); earlier != sent; ++earlier) earlier->overtaken = true;
  const auto accepted = sent->what;
  std::erase_if(entries_, [&](const entry& e) { return e.what == accepted || ends(*accepted, *e.what); });
  retry_now();
}

void delivery_queue::failed(instant now, entry& e, const call_result& result) {
  failure_ = result.failure;
  for (auto& earlier : entries_)
    if (ends(*e.what, *earlier.what)) earlier.had_last_try = false;
  oldest_first_ = e.due = false;
  // A burst of new events retries the oldest one many times. The pause grows with the time, not with those tries.
  const bool has_waited =
      e.expires && now - (*e.expires - retry_for) >= backoff_delay(first_pause, rounds_, longest_pause);
  if (has_waited && &e == &entries_.front()) ++rounds_;
  retry_at_ = now + backoff_delay(first_pause, rounds_, longest_pause);
  if (!e.expires) e.expires = now + retry_for;
  if (std::exchange(e.overtaken, false)) {
    e.failed_alone = true;
    if (result.refused) e.expires = std::min(*e.expires, ++e.refusals < max_refusals ? now + retry_refused_for : now);
  }
  if (!round_begins_ || entries_.size() == 1 || !(result.refused || e.failed_alone)) return;
  // The failure may be specific to the oldest event. Also try the newest of the most severe others.
  auto severity = [](const entry& each) { return traits_of(each.what->type).severity; };
  std::ranges::max_element(entries_.rbegin(), entries_.rend() - 1, {}, severity)->due = true;
}

void delivery_queue::retry_now() {
  for (auto& e : entries_) e.due = true;
  oldest_first_ = true;
  rounds_ = 0;
  failure_.clear();
}

void delivery_queue::forget_up_to(event_position last) {
  std::erase_if(entries_, [&](const entry& e) { return !e.what->is_local && e.what->position() <= last; });
}

std::uint64_t delivery_queue::take_dropped() {
  return std::exchange(dropped_, 0);
}

std::optional<instant> delivery_queue::next_deadline() const {
  return open_ || entries_.empty() ? std::nullopt : std::optional(retry_at_);
}

std::optional<event_position> delivery_queue::first_logged() const {
  std::optional<event_position> first; // summaries of repeats are queued out of log order
  for (const auto& e : entries_)
    if (!e.what->is_local && (!first || e.what->position() < *first)) first = e.what->position();
  return first;
}

std::vector<event_position> delivery_queue::logged() const {
  std::vector<event_position> out;
  for (const auto& e : entries_)
    if (!e.what->is_local) out.push_back(e.what->position());
  std::ranges::sort(out);
  return out;
}

bool delivery_queue::has_failed() const {
  return !failure_.empty();
}

std::string delivery_queue::lasting_failure() const {
  return rounds_ >= 2 ? failure_ : std::string();
}

} // namespace troupe::alerts
