#include "actors/resource/checks.hpp"

#include "actors/resource/pulse.hpp"
#include "messages/console/checks.hpp"
#include "messages/types/assert.hpp"
#include "messages/types/backoff.hpp"

#include <algorithm>
#include <map>

namespace troupe::resource {

static std::uint32_t most_tolerated(const config::monitor& m, bool heard) {
  return heard ? m.tolerate_failures : m.tolerate_timeouts.value_or(std::max(m.tolerate_failures, silent_monitors_borne));
}

void checks::begin(std::shared_ptr<const config::resource> definition, const upkeep& as, instant now) {
  // The kernel forgets a failure when maintenance ends, so `status` is ok until a monitor reports it again.
  bool check_again = running() && maintained_ && !as.maintained && !told_healthy_;
  std::map<std::size_t, row> failed;
  if (check_again && definition == definition_ && role_ == as.role)
    for (auto& r : rows_)
      if (r.now == health::failed) failed[r.monitor] = r;
  // The log may not have the reported failure yet. In maintenance no recovery follows, so its end must be reported.
  const bool stays_failed = running() && !told_healthy_ && as.maintained && role_ == as.role;
  definition_ = std::move(definition);
  role_ = as.role;
  maintained_ = as.maintained;
  told_healthy_ = as.healthy && !stays_failed;
  hears_ = ends::all;
  hurry_from_ = {};
  suspects_crash_ = false;
  stable_from_ = now + console::stability_time;
  is_stable_ = false;
  pause_ = least_hurry_pause;
  rows_.clear();
  for (std::size_t i = 0; i < definition_->monitors.size(); ++i) {
    auto& m = definition_->monitors[i];
    if (m.only_in && *m.only_in != role_) continue;
    row r;
    r.monitor = i;
    if (failed.contains(i)) r = failed[i];
    if (check_again && failed.empty() && rows_.empty()) r.failures = most_tolerated(m, r.heard) + 1; // a new definition
    r.now = health::unknown;
    r.due = check_again ? now : now + m.interval;
    rows_.push_back(r);
  }
  if (role_ == config::role::promoted && definition_->promotable && !definition_->promotable->by_position)
    run_by(now + after_promotion);
}

std::optional<std::size_t> checks::due(instant now) const {
  auto first = std::min_element(rows_.begin(), rows_.end(), [](auto& a, auto& b) { return a.due < b.due; });
  if (first == rows_.end() || first->due > now) return {};
  return first->monitor;
}

void checks::process_ended(agents::generation of, instant now) {
  if (rows_.empty() || !told_healthy_) return;
  auto& first = rows_.front(); // they are sorted by interval
  bool original = of == agents::generation::original;
  auto at = original ? now : std::max(now, hurry_from_);
  first.due = std::min(first.due, at);
  hears_ = first.due > now ? ends::of_originals : ends::none;
  suspects_crash_ = suspects_crash_ || original;
  if (original) return;
  if (now - hurry_from_ > 8 * pause_) pause_ = least_hurry_pause; // it has been quiet
  hurry_from_ = at + pause_;
  pause_ = next_backoff(pause_, std::max(least_hurry_pause, definition_->monitors[first.monitor].interval));
}

void checks::run_by(instant latest) {
  if (!rows_.empty()) rows_.front().due = std::min(rows_.front().due, latest);
}

stability checks::prove_stability(instant now) {
  if (!running() || !told_healthy_ || suspects_crash_) return stability::pending;
  if (rows_.empty()) return now >= stable_from_ ? stability::unmonitored : stability::pending;
  if (is_stable_) return stability::proven;
  rows_.front().due = std::min(rows_.front().due, stable_from_);
  return stability::pending;
}

std::optional<instant> checks::next_deadline() const {
  auto first = std::min_element(rows_.begin(), rows_.end(), [](auto& a, auto& b) { return a.due < b.due; });
  return first == rows_.end() ? std::nullopt : std::optional(first->due);
}

checks::health checks::together() const {
  bool all_good = true;
  for (auto& r : rows_) {
    if (r.now == health::failed) return health::failed;
    all_good = all_good && r.now == health::good;
  }
  return all_good ? health::good : health::unknown;
}

bool checks::hangs() const {
  return !maintained_ && std::any_of(rows_.begin(), rows_.end(), [&](auto& r) {
    auto& m = definition_->monitors[r.monitor];
    return r.now == health::failed && !r.heard && kills_what_hangs(m);
  });
}

bool checks::is_overdue() const {
  return told_healthy_ && std::ranges::any_of(rows_, [&](const row& r) {
    return r.failures > 0 && !r.heard && definition_->monitors[r.monitor].on_fail != config::consequence::ignore;
  });
}

std::optional<verdict> checks::answered(std::size_t monitor, const verdict& said, instant now) {
  auto found = std::find_if(rows_.begin(), rows_.end(), [&](auto& r) { return r.monitor == monitor; });
  TROUPE_ASSERT(found != rows_.end(), "an answer of a monitor that does not recur");
  auto& r = *found;
  if (found == rows_.begin()) hears_ = ends::all;
  auto& m = definition_->monitors[monitor];
  if (said.answered) suspects_crash_ = false;
  if (!said.good && m.on_fail != config::consequence::ignore) {
    is_stable_ = false;
    stable_from_ = now + console::stability_time;
  } else if (found == rows_.begin() && r.due >= stable_from_) { // it began no earlier than it was due
    is_stable_ = true;
  }
  r.due = now + (said.answered ? m.interval : std::min(m.interval, after_silence));
  // In maintenance, a stopped instance may be started by hand in the other role.
  bool differs = maintained_ && r.now == health::failed && said.answered && !said.good && said.exit_code != r.exit_code;
  // It had failed when maintenance ended. The kernel has forgotten that, but its outage lasts until this answer.
  const bool has_recovered = said.good && told_healthy_ && r.now == health::unknown && r.failures > most_tolerated(m, r.heard);
  if (said.answered) r.exit_code = said.exit_code;
  if (said.good) {
    r.failures = 0;
    r.heard = false;
    r.now = health::good;
  } else {
    ++r.failures;
    r.heard = r.heard || said.answered;
    auto tolerated = most_tolerated(m, r.heard);
    bool ignored = m.on_fail == config::consequence::ignore;
    if (r.failures > tolerated) r.now = ignored ? health::good : health::failed;
  }
  auto now_is = together();
  if (has_recovered && now_is != health::failed) return said;
  if (now_is == health::unknown || ((now_is == health::good) == told_healthy_ && !differs)) return {};
  told_healthy_ = now_is == health::good;
  return said;
}

} // namespace troupe::resource
