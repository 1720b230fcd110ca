#include "actors/tracking/result_reporter.hpp"

#include "actors/cluster/holdings.hpp"
#include "messages/level.hpp"
#include "messages/types/backoff.hpp"

#include <algorithm>

namespace troupe::tracking {

void result_reporter::follow(const cluster::member* m) {
  logged_session_ = m != nullptr && !cluster::is_written_off(*m) ? std::optional(m->session) : std::nullopt;
}

void result_reporter::follow(const address::tracking_results* record) {
  logged_ = record != nullptr ? *record : address::tracking_results{};
  for (auto& each : logged_.conditions) each.spells.clear(), each.since = {};
}

void result_reporter::take(const cluster::state& whole) {
  follow(cluster::member_of(whole, self_));
  const auto* record = whole.find(cluster::tracking_key{self_});
  follow(record != nullptr ? &record->value : nullptr);
  index_ = whole.index();
  level_ = whole.constitution().level;
}

void result_reporter::take(const cluster::delta& news) {
  for (const auto& each : news.changes) {
    if (const auto* m = std::get_if<cluster::row_change<cluster::member_key>>(&each); m && m->key.node == self_)
      follow(m->now ? &m->now->value : nullptr);
    if (const auto* t = std::get_if<cluster::row_change<cluster::tracking_key>>(&each); t && t->key.node == self_)
      follow(t->now ? &t->now->value : nullptr);
    if (const auto* c = std::get_if<cluster::row_change<cluster::charter_key>>(&each); c && c->now)
      level_ = c->now->value.level;
  }
  index_ = news.at;
  if (std::exchange(awaits_log_, false)) retry_at_.reset(); // quorum is back, and old results would move addresses
}

void result_reporter::session_is(session_id session) {
  if (std::exchange(session_, session) == session) return;
  retry_at_.reset();
  pause_ = min_report_pause;
}

std::optional<command::address_report> result_reporter::next(address::tracking_results results, instant now) {
  if (retry_at_ && *retry_at_ <= now) retry_at_.reset();
  if (!has(level_, feature::missing_interfaces)) // the log would drop it, and never equal the results
    for (auto& each : results.conditions) each.lacks_interface = false;
  if (waiting_ || retry_at_ || !has_joined() || index_ < lands_at_ || results == logged_) return std::nullopt;
  for (auto& each : results.conditions) {
    const auto before = std::ranges::lower_bound(logged_.conditions, each.id, {}, &address::condition_result::id);
    if (address::has_failed(each.is) && before != logged_.conditions.end() && before->id == each.id &&
        before->is == address::verdict::holds)
      each = {each.id, address::verdict::falling};
  }
  waiting_ = true;
  return command::address_report{self_, *session_, std::move(results)};
}

void result_reporter::answered(std::optional<outcome> answer, instant now) {
  waiting_ = false;
  if (answer) lands_at_ = answer->index;
  if (answer && answer->refused == refusal::none) {
    pause_ = min_report_pause;
    return;
  }
  awaits_log_ = !answer;
  retry_at_ = now + pause_;
  pause_ = next_backoff(pause_, max_report_pause);
}

} // namespace troupe::tracking
