// The steps of a switchover: checking -> moving -> confirming, or moving -> returning.
//
// It never returns after a promotion has begun, because the target may have accepted writes. When it ends without
// success, its claims end too, and the cluster recovers the resources by its usual rules.
#include "actors/cluster/holdings.hpp"
#include "actors/cluster/operations/switchover_rules.hpp"
#include "actors/operations/switchover_plan.hpp"
#include "messages/causes/kinds.hpp"
#include "messages/operations/text.hpp"

#include <algorithm>

namespace troupe::operations {

namespace switching {

constexpr duration max_checking_time = std::chrono::minutes{5};
constexpr duration move_margin = std::chrono::minutes{2};  // beyond the timeouts of the actions
constexpr duration score_margin = std::chrono::seconds{2}; // for a monitor to run and its score to be committed
constexpr duration max_score_wait = std::chrono::minutes{1};
constexpr duration placement_delay = std::chrono::seconds{2}; // a placement for the target may still be on its way

decision stepping(switchover_progress p) {
  decision out;
  out.next.step = std::move(p);
  return out;
}

final_result failed_with(cause why) {
  return {ending::failed, limited(std::move(why)), true};
}

bool is_overdue(const context& c) {
  return c.operation.deadline && c.seen.now >= *c.operation.deadline;
}

bool is_active_on(const cluster::state& s, const switchover_route& route, const node_name& node) {
  return holding_nodes(s, route.resource, route.promoted).contains(node);
}

// What is missing until the subject is on `node` and not on `other`, and all resources are ready again.
std::optional<cause> awaited(const cluster::state& s, const switchover_progress& p, const node_name& node,
                             const node_name& other) {
  const auto& route = p.route;
  const auto not_ready = [](const resource_name& r, bool promoted) {
    return cause{.kind = name_of(promoted ? cause_kind::not_promoted : cause_kind::not_ready), .resource = r};
  };
  if (is_active_on(s, route, other))
    return cause{.kind = name_of(cause_kind::still_active), .node = other, .resource = route.resource};
  if (!diagnosis::copies_of(s, route.resource).nodes(route.promoted).contains(node))
    return not_ready(route.resource, route.promoted);
  for (const auto& r : p.resources) {
    const auto assigned = assigned_nodes(s, r.resource, r.promoted);
    const auto ready = diagnosis::copies_of(s, r.resource).nodes(r.promoted);
    if (std::ranges::count_if(ready, [&](const auto& n) { return assigned.contains(n); }) < std::int64_t{r.count})
      return not_ready(r.resource, r.promoted);
  }
  return std::nullopt;
}

// A failure in this phase, on a node to which the resource was to go.
std::optional<cause> new_failure(const cluster::state& s, const switchover_progress& p) {
  for (const auto& r : p.resources)
    for (const auto& node : p.phase == switchover_phase::returning ? std::vector{p.route.from} : r.nodes) {
      const auto* found = s.find(cluster::failure_key{r.resource, node});
      if (found == nullptr || found->value.count == 0 || found->value.last < p.since) continue;
      const auto& f = found->value;
      cause why{.kind = name_of(cause_kind::instance_failed), .node = node, .resource = r.resource, .detail = f.note};
      if (f.operation == cluster::failed_operation::start) why.kind = name_of(cause_kind::start_failed);
      if (f.operation == cluster::failed_operation::promote) why.kind = name_of(cause_kind::promote_failed);
      why.nodes = {node};
      return why;
    }
  return std::nullopt;
}

// An operator has stopped or removed a resource, or has put it in maintenance.
std::optional<cause> intervention(const cluster::state& s, const switchover_progress& p) {
  for (const auto& r : p.resources)
    if (!is_managed_and_wanted(s, r.resource))
      return cause{.kind = name_of(cause_kind::not_managed), .resource = r.resource};
  return std::nullopt;
}

// The node did not hand over in a planned way, so what follows is a failover.
std::optional<cause> unclean_departure(const cluster::state& s, const switchover_progress& p, const node_name& node) {
  std::optional<cause> why;
  const auto* m = cluster::member_of(s, node);
  for (const auto& r : p.resources)
    cluster::for_each_holder_of(s, r.resource, [&](const cluster::holder_key& key, const cluster::holder& h) {
      if (key.node != node || (r.promoted && h.role != config::role::promoted)) return;
      if (std::holds_alternative<cluster::stop_failed>(h.now))
        why = cause{.kind = name_of(cause_kind::source_not_stopped), .node = node, .resource = r.resource};
      else if (m == nullptr || !cluster::is_trusted(*m))
        why = cause{.kind = name_of(cause_kind::node_lost), .node = node};
    });
  return why;
}

std::optional<cause> target_obstacle(const cluster::state& s, const switchover_progress& p) {
  if (auto why = new_failure(s, p)) return why;
  if (auto why = node_obstacle(s, p.route.to)) return why;
  for (const auto& primary : p.primaries) {
    const bool promoted = holding_nodes(s, primary.resource, true).contains(primary.to);
    if (auto why = promoted ? std::nullopt : cluster::score_obstacle(s, primary)) return why;
  }
  if (goes_to(s, p.route, p.route.to)) return std::nullopt;
  return cause{.kind = name_of(cause_kind::not_allowed), .node = p.route.to, .name = p.route.subject};
}

void note_downtime(const cluster::state& s, switchover_progress& p) {
  p.downtime = p.down_since ? duration{s.now() - *p.down_since} : duration{};
}

// Agents change scores in their monitors, so each role's monitor must have run.
duration score_wait(const cluster::state& s, const switchover_progress& p) {
  duration longest{};
  for (const auto& primary : p.primaries) {
    const auto& r = *cluster::definition_of(s, primary.resource, cluster::standing_of(s, primary.resource)->defined_at);
    for (const auto& monitor : r.monitors) longest = std::max(longest, monitor.interval);
  }
  return std::min(longest + score_margin, max_score_wait);
}

decision check_target(const context& c, const switchover& what) {
  if (auto ended = interruption(c)) return ending_with(std::move(*ended));
  auto found = examine(c, what);
  const auto& p = found.progress;
  if (found.checks_pending) {
    const cause running{.kind = name_of(cause_kind::checks_running), .node = p.route.to};
    if (c.seen.now - c.operation.began >= max_checking_time) return ending_with(refused(running));
    auto out = waiting(running);
    out.checks = std::move(found.checks);
    return out;
  }
  if (!found.obstacles.empty()) return ending_with(refused(found.obstacles.front()));
  std::set<resource_name> switched;
  for (const auto& r : p.resources) switched.insert(r.resource);
  TROUPE_ASSERT(switched.contains(p.route.resource), "a switchover waits for its subject");
  const reservation wanted{.resources = {switched.begin(), switched.end()}};
  if (auto conflict = cluster::reservation_conflict(c.state, c.operation.id, wanted))
    return ending_with(refused(*conflict));
  auto out = stepping(p);
  out.next.effects = outward_claims(c.state, p.route);
  out.next.reserved = wanted;
  out.next.timeout = std::min<duration>(found.longest + move_margin, max_timeout);
  return out;
}

decision turn_back(const context& c, switchover_progress p, final_result why) {
  why.needs_attention = true;
  if (p.promotion_begun || node_obstacle(c.state, p.route.from)) return ending_with(std::move(why));
  if (auto lost = loss_by(c, return_claims(p.route), p.route.from); lost && lost->kind == cause_kind::would_stop)
    return ending_with(std::move(why));
  const duration allowed = c.operation.deadline ? duration{*c.operation.deadline - p.since} : move_margin;
  p.phase = switchover_phase::returning;
  p.since = c.seen.now;
  p.setback = std::move(why);
  auto out = stepping(p);
  out.next.effects = return_claims(p.route);
  out.next.timeout = std::clamp<duration>(allowed, move_margin, max_timeout);
  return out;
}

decision follow_move(const context& c, switchover_progress p) {
  const auto& s = c.state;
  if (auto why = intervention(s, p)) return ending_with({ending::failed, *why});
  if (auto why = unclean_departure(s, p, p.route.from)) return ending_with(failed_with(*why));
  if (auto why = target_obstacle(s, p)) return turn_back(c, p, failed_with(*why));
  if (const auto missing = awaited(s, p, p.route.to, p.route.from)) {
    const auto ended = !p.promotion_begun || is_overdue(c) ? interruption(c) : std::nullopt;
    return ended ? turn_back(c, p, *ended) : waiting(*missing);
  }
  note_downtime(s, p);
  p.phase = switchover_phase::confirming;
  p.since = c.seen.now;
  if (std::ranges::any_of(p.primaries, [&](const auto& each) { return cluster::has_unchanged_scores(s, each); }))
    p.scores = score_exchange::due;
  auto out = stepping(p);
  out.next.timeout = max_score_wait + move_margin;
  return out;
}

decision confirm(const context& c, const switchover_progress& p) {
  const auto& s = c.state;
  if (auto why = intervention(s, p)) return ending_with({ending::failed, *why});
  if (auto why = new_failure(s, p)) return ending_with(failed_with(*why));
  if (auto why = awaited(s, p, p.route.to, p.route.from)) return ending_with(failed_with(*why));
  const bool scores_may_change = !p.primaries.empty() && c.seen.now - p.since < score_wait(s, p);
  if (scores_may_change && p.scores != score_exchange::none) return {};
  const auto moves = next_move(c, p, cause_kind::moves_back);
  if (!moves) return ending_with({ending::succeeded});
  return scores_may_change ? decision{} : ending_with(failed_with(*moves));
}

decision follow_return(const context& c, switchover_progress p) {
  const auto& s = c.state;
  TROUPE_ASSERT(p.setback && !p.promotion_begun, "a switchover returns for a reason, and only before a promotion");
  auto outcome = *p.setback;
  if (intervention(s, p) || new_failure(s, p) || !goes_to(s, p.route, p.route.from) || is_overdue(c))
    return ending_with(outcome);
  if (const auto missing = awaited(s, p, p.route.from, p.route.to)) return waiting(*missing);
  if (!p.down_since && c.seen.now - p.since < placement_delay) return {};
  note_downtime(s, p);
  p.returned = true;
  outcome.needs_attention = false;
  auto out = stepping(p);
  out.next.result = outcome;
  return out;
}

} // namespace switching

decision decide(const context& c, const switchover& what, const switchover::progress& p) {
  switch (p.phase) {
  case switchover_phase::checking: break;
  case switchover_phase::moving: return switching::follow_move(c, p);
  case switchover_phase::confirming: return switching::confirm(c, p);
  case switchover_phase::returning: return switching::follow_return(c, p);
  }
  return switching::check_target(c, what);
}

forecast preview(const context& c, const switchover& what, const switchover::progress&) {
  auto found = switching::examine(c, what);
  forecast out{.checks = std::move(found.checks)};
  if (found.obstacles.empty()) {
    out.warnings = found.progress.warnings;
    out.step = std::move(found.progress);
    return out;
  }
  out.refusal = found.obstacles.front();
  found.obstacles.resize(std::min(found.obstacles.size(), max_switchover_warnings));
  out.warnings.assign(found.obstacles.begin() + 1, found.obstacles.end());
  return out;
}

} // namespace troupe::operations
