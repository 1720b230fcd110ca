#include "actors/supervisor/node_loss/stop_retry_plan.hpp"

#include "actors/cluster/failures/stop_retries.hpp"
#include "actors/cluster/holdings.hpp"
#include "messages/types/backoff.hpp"

#include <algorithm>

namespace troupe::supervisor {

static duration stop_retry_pause(std::uint32_t retries) {
  return backoff_delay(first_stop_retry_pause, retries, longest_stop_retry_pause);
}

void stop_retry_plan::observe(const cluster::state& s, const std::set<cluster::holder_key>& unclean, instant now,
                              stamp time) {
  std::map<cluster::holder_key, failed_stop> next;
  for (const auto& key : unclean) {
    const auto& found = s.all<cluster::holder_key>().at(key);
    if (!cluster::needs_death(found.value) || !cluster::acting_session(s, key.node)) continue;
    if (cluster::member_of(s, key.node)->boot != key.boot) continue;
    if (cluster::left_alone(s, key.resource, key.node, cluster::group_of(s, key.resource))) continue;
    failed_stop stop{found.version, now};
    if (const auto known = stops_.find(key); known != stops_.end()) {
      if (known->second.version == found.version || found.value.open) stop.failed_at = known->second.failed_at;
    } else if (const auto* failure = s.find(cluster::failure_key{key.resource, key.node})) {
      stop.failed_at -= span_within(failure->value.last, time, {}, std::chrono::hours{1});
    }
    next.emplace(key, stop);
  }
  stops_ = std::move(next);
}

bool stop_retry_plan::needs_last_retry(const cluster::state& s, const node_name& node, instant due) const {
  bool any = false;
  for (const auto& [key, stop] : stops_) {
    if (key.node != node || cluster::is_spared(s, key.resource, node)) continue;
    const bool cleaned_up = s.find(cluster::failure_key{key.resource, node}) == nullptr;
    const bool stale = cluster::is_retryable_stop(s, key) && stop.failed_at + fresh_stop_failure < due;
    if (!stale && !cleaned_up) return false;
    any = any || stale;
  }
  return any;
}

std::optional<instant> stop_retry_plan::collect(const cluster::state& s, const node_name& node, instant now,
                                                std::optional<instant> fencing_due, stop_retries& out) const {
  std::optional<instant> next;
  for (const auto& [key, stop] : stops_) {
    if (key.node != node || !cluster::is_retryable_stop(s, key)) continue;
    const auto& h = s.find(key)->value;
    if (h.open) continue;
    const auto at = stop.failed_at + stop_retry_pause(std::get<cluster::stop_failed>(h.now).retries);
    if (at <= now || (fencing_due && stop.failed_at + fresh_stop_failure < *fencing_due))
      out.emplace(key, stop.version);
    else
      next = std::min(next.value_or(at), at);
  }
  return next;
}

} // namespace troupe::supervisor
