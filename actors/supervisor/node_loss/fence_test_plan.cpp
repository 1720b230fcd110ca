// The part of fence_plan for a fence test (cluster/fencing/fence_tests.hpp): the drain, one round, and the end.
#include "actors/cluster/fencing/fence_tests.hpp"
#include "actors/cluster/requests/resources_to_stop.hpp"
#include "actors/supervisor/node_loss/fence_plan.hpp"

#include <fmt/format.h>

namespace troupe::supervisor {

namespace fence_test_detail {

// A stop has failed, and the node would be fenced for that without any request.
bool is_fenced_anyway(const cluster::state& s, const node_name& node) {
  return cluster::needs_proof(s, node) && cluster::broken_beyond_node(s, node).empty() &&
         !cluster::failed_stops_are_left_alone(s, node);
}

// The starts elsewhere count too, because fencing a voter can interrupt quorum.
bool drain_is_in_progress(const cluster::state& s, const node_name& node, log_index request, bool is_overdue) {
  for (const auto& [key, row] : s.all<cluster::holder_key>()) {
    const auto& action = row.value.open;
    if (!action || std::holds_alternative<cluster::stop_failed>(row.value.now)) continue;
    if (key.node == node || (!is_overdue && action->id > request)) return true;
  }
  return !is_overdue && !cluster::needs_proof(s, node) && cluster::has_resources_to_stop(s, node);
}

bool is_hopeless(fence_wait why) {
  return why == fence_wait::not_covered || why == fence_wait::no_fencing || why == fence_wait::no_executor ||
         why == fence_wait::left_alone;
}

} // namespace fence_test_detail

bool fence_plan::waits_for_drain(const view& v, pace& p, instant now) {
  using namespace fence_test_detail;
  if (!cluster::is_drained_for_test(v.s, v.target) || v.last != nullptr || bugs_.skips_drain) return false;
  if (!cluster::acting_session(v.s, v.target) || is_fenced_anyway(v.s, v.target)) return false;
  const auto left = v.order->value.test_from.value_or(stamp{}) - cluster_time(now);
  const bool is_overdue = left <= duration{};
  if (std::exchange(p.drains, drain_is_in_progress(v.s, v.target, v.order->version, is_overdue))) p.drained_at = now;
  if (p.drains && !is_overdue) wake_at(now + left);
  if (!p.drains) {
    // There is a short gap between two actions.
    if (!p.drained_at || now >= *p.drained_at + idle_before_retry) return false;
    wake_at(*p.drained_at + idle_before_retry);
  }
  wait(v, fence_wait::draining, "its resources are being moved away first");
  return true;
}

void fence_plan::consider_test(const view& v, pace& p, instant now, std::vector<command::command>& out) {
  if (p.test_failure.empty()) {
    if (waits_for_drain(v, p, now)) {
      p.test_ready = now;
      return;
    }
    const auto earlier = waiting_.size();
    carry_out_order(v, p, now, out);
    TROUPE_ASSERT(waiting_.size() > earlier, "a request says what it waits for");
    const auto why = waiting_.back().why;
    if (why == fence_wait::proposed || why == fence_wait::under_way) return;
    const auto limit = p.test_ready + longest_wait_of_test;
    if (p.rounds == 0 && !fence_test_detail::is_hopeless(why) && now < limit) return wake_at(limit);
    p.test_failure = p.rounds > 0 ? "all fence devices failed" : waiting_.back().text;
    waiting_.pop_back();
    p.proposed.reset();
  }
  command::directive end{.kind = command::directive_kind::fence, .subject = v.target.text, .lifted = true};
  end.note = p.test_failure.substr(0, command::max_note);
  propose(v, p, now, std::move(end), reason::result, out);
  wait(v, fence_wait::pausing, "the request ends: " + p.test_failure);
}

} // namespace troupe::supervisor
