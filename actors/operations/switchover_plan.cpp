#include "actors/operations/switchover_plan.hpp"

#include "actors/cluster/holdings.hpp"
#include "actors/cluster/operations/switchover_rules.hpp"
#include "actors/cluster/replication/fallen_scores.hpp"
#include "actors/cluster/what_if.hpp"
#include "actors/operations/cost.hpp"
#include "actors/scheduler/native/place_cluster.hpp"
#include "actors/supervisor/survival/successor.hpp"
#include "agents/services/advice.hpp"
#include "messages/causes/kinds.hpp"
#include "messages/config/node_kinds.hpp"
#include "messages/operations/text.hpp"

#include <algorithm>

namespace troupe::operations::switching {

using console::check_result;
using console::step_action;

static bool is_action(const supervisor::planned_step& step) {
  return step.kind == console::step_kind::act;
}

static bool is_arrival(const supervisor::planned_step& step) {
  return is_action(step) && (step.action == step_action::start || step.action == step_action::promote ||
                             step.action == step_action::migrate_from);
}

static duration longest_time_of(const cluster::state& s, const supervisor::planned_step& step) {
  const auto* configured = cluster::standing_of(s, step.resource);
  if (!is_action(step) || configured == nullptr) return {};
  const auto& r = *cluster::definition_of(s, step.resource, configured->defined_at);
  const auto action = std::max({timeout_of(r, config::action::start), timeout_of(r, config::action::stop),
                                r.promote_timeout, r.demote_timeout, r.migrate});
  return r.clone && r.clone->notify ? 3 * action : action; // with a notification before and after it
}

// One target. `baseline` is what the cluster does anyway, so that only the consequences of the claims are judged.
class examiner {
public:
  examiner(const context& c, const supervisor::plan& baseline, const switchover_route& route, examination& out)
    : c_(c)
    , baseline_(baseline)
    , route_(route)
    , out_(out) {
    out_.progress = {.phase = switchover_phase::moving, .since = c.seen.now, .route = route};
    out_.obstacles.clear();
    out_.longest = {};
  }

  // It goes on after an obstacle where it can, because `troupe move` warns of some and ignores others.
  void run(bool target_was_named) {
    if (object(endpoint_obstacle(route_.to))) return;
    const context settled{baseline_.after, c_.operation, c_.seen};
    plan_ = plan_of(c_, supposing(settled, outward_claims(c_.state, route_)));
    if (plan_.cut) return void(object(cause{name_of(cause_kind::plan_incomplete)}));
    if (object(size_obstacle())) return;
    read_plan();
    const bool arrives = has_arrived();
    if (route_.promoted && !arrives) object(promotion_obstacle(primary_for(route_.resource, route_.to)));
    for (const auto& primary : out_.progress.primaries) object(promotion_obstacle(primary));
    if (arrives) run_checks();
    if (out_.checks_pending) return; // it runs again with their results
    warn_of_demotions();
    object(endpoint_obstacle(route_.from));
    object(busy_instance());
    if (!arrives) object(lag_obstacle());
    if (!arrives)
      return void(object(cause{.kind = name_of(cause_kind::not_allowed), .node = route_.to, .name = route_.subject}));
    if (c_.seen.only_target) return;
    if (!goes_to(supposing(c_, outward_claims(c_.state, route_)), route_, route_.to)) // the plan has waited for it
      object(cause{.kind = name_of(cause_kind::node_unusable), .node = route_.to});
    if (auto why = earlier_failure()) target_was_named ? warn(*why) : void(object(why));
    object(loss_by(c_, outward_claims(c_.state, route_), route_.to));
    object(move_back());
  }

private:
  bool object(std::optional<cause> why) {
    if (why) out_.obstacles.push_back(limited(std::move(*why)));
    return why.has_value();
  }

  void warn(cause why) {
    auto& warnings = out_.progress.warnings;
    if (warnings.size() < max_switchover_warnings) warnings.push_back(limited(std::move(why)));
  }

  [[nodiscard]] bool will_be_fenced(const node_name& node) const {
    return std::ranges::any_of(
        baseline_.steps, [&](const auto& step) { return step.kind == console::step_kind::fence && step.node == node; });
  }

  [[nodiscard]] std::optional<cause> endpoint_obstacle(const node_name& node) const {
    if (auto conflict = cluster::reservation_conflict(c_.state, c_.operation.id, {.nodes = {node}})) return conflict;
    if (!cluster::acting_session(c_.state, node)) return cause{.kind = name_of(cause_kind::node_offline), .node = node};
    if (auto why = node_obstacle(c_.state, node)) return why;
    if (config::is_witness(c_.state.config().value, node) || will_be_fenced(node))
      return cause{.kind = name_of(cause_kind::node_unusable), .node = node};
    if (c_.seen.faults.stalled.contains(node) || c_.seen.faults.silent.contains(node))
      return cause{.kind = name_of(cause_kind::node_unresponsive), .node = node};
    return std::nullopt;
  }

  [[nodiscard]] std::optional<cause> size_obstacle() const {
    const auto count = static_cast<std::uint32_t>(std::ranges::count_if(plan_.steps, is_arrival));
    if (count <= max_switchover_instances) return std::nullopt;
    return cause{.kind = name_of(cause_kind::too_many_instances), .count = count, .total = max_switchover_instances};
  }

  [[nodiscard]] bool has_arrived() const {
    const auto nodes = diagnosis::copies_of(plan_.after, route_.resource).nodes(route_.promoted);
    return nodes.contains(route_.to) && !nodes.contains(route_.from);
  }

  [[nodiscard]] switched_primary primary_for(const resource_name& r, const node_name& to) const {
    switched_primary out{.resource = r, .to = to};
    const auto staying = holding_nodes(plan_.after, r, true);
    for (const auto& node : holding_nodes(c_.state, r, true))
      if (node == route_.from || (out.from.empty() && !staying.contains(node))) out.from = node;
    out.from_score = out.from.empty() ? 0 : cluster::effective_score(c_.state, r, out.from).value_or(0);
    out.to_score = cluster::effective_score(c_.state, r, to).value_or(0);
    return out;
  }

  void read_plan() {
    auto& p = out_.progress;
    for (const auto& step : plan_.steps) {
      out_.longest += longest_time_of(c_.state, step);
      if (!is_arrival(step)) continue;
      const bool promoted = step.action == step_action::promote;
      const bool is_new = !holding_nodes(c_.state, step.resource, promoted).contains(step.node);
      if (promoted && is_new) p.primaries.push_back(primary_for(step.resource, step.node));
      const auto count =
          static_cast<std::uint32_t>(diagnosis::copies_of(c_.state, step.resource).nodes(promoted).size());
      if (count == 0) continue; // it does not serve now, so the switchover does not answer for it
      auto entry = std::ranges::find_if(
          p.resources, [&](const auto& each) { return each.resource == step.resource && each.promoted == promoted; });
      if (entry == p.resources.end()) entry = p.resources.insert(entry, {step.resource, promoted, count});
      entry->nodes.push_back(step.node);
      if (is_new) arrivals_.insert({step.node, step.resource});
    }
  }

  // The score of an instance that is not running says nothing about its data now.
  [[nodiscard]] std::optional<cause> promotion_obstacle(const switched_primary& primary) const {
    if (diagnosis::copies_of(c_.state, primary.resource).nodes().contains(primary.to))
      return cluster::score_obstacle(c_.state, primary);
    return cause{.kind = name_of(cause_kind::no_replica), .node = primary.to, .resource = primary.resource};
  }

  // Placement promotes no replica that lags, and so also holds back what must run with its primary.
  [[nodiscard]] std::optional<cause> lag_obstacle() const {
    for (const auto& [key, found] : c_.state.all<cluster::replica_scores_key>()) {
      if (!cluster::is_lagging(c_.state, key.resource, route_.to)) continue;
      const auto caught_up = cluster::what_if(supposing(c_, outward_claims(c_.state, route_)),
                                              [&, &lagging = key](cluster::transaction& t) { t.erase(lagging); });
      if (goes_to(caught_up, route_, route_.to)) return lag_cause(c_.state, {key.resource, route_.to});
    }
    return std::nullopt;
  }

  void warn_of_demotions() {
    for (const auto& primary : out_.progress.primaries) {
      const auto defined_at = cluster::standing_of(c_.state, primary.resource)->defined_at;
      auto advice = agents::services::demotion_warning(*cluster::definition_of(c_.state, primary.resource, defined_at));
      if (!advice.empty() && !primary.from.empty())
        warn({.kind = name_of(cause_kind::source_needs_repair),
              .node = primary.from,
              .resource = primary.resource,
              .detail = std::move(advice)});
    }
  }

  // nullptr: the answer is still to come.
  const check_answer* ask(const check_request& request) {
    if (std::ranges::count(out_.checks, request) == 0) out_.checks.push_back(request);
    const auto found = c_.seen.checks.find(request);
    if (found != c_.seen.checks.end()) return &found->second;
    out_.checks_pending = true;
    return nullptr;
  }

  bool passes_elsewhere(const check_request& request, const console::check_line& doubtful) {
    const auto same_but_passed = [&](const console::check_line& line) {
      return line.result == check_result::passed && console::conditions_of(line) == console::conditions_of(doubtful);
    };
    std::size_t asked = 0;
    for (const auto& n : c_.state.config().value.nodes) {
      const check_request other{n.name, request.resource};
      if (n.name == request.node || n.name == route_.from || endpoint_obstacle(n.name)) continue;
      const bool has_room = out_.checks.size() + arrivals_.size() < max_checks;
      if (asked++ == max_comparison_nodes || !has_room) break;
      if (const auto* answer = ask(other); answer != nullptr && std::ranges::any_of(answer->lines, same_but_passed))
        return true;
    }
    return false;
  }

  void judge(const check_request& request, const console::check_line& line) {
    if (line.result < check_result::inconclusive) return;
    cause why{.kind = name_of(line.result == check_result::unchecked ? cause_kind::check_incomplete
                                                                     : cause_kind::check_failed),
              .node = request.node,
              .resource = request.resource,
              .name = console::check_name(line.kind),
              .detail = line.detail};
    if (line.result != check_result::inconclusive || passes_elsewhere(request, line)) return void(object(why));
    why.kind = name_of(cause_kind::check_inconclusive);
    why.resources = {line.missing_dependency};
    warn(why);
  }

  void run_checks() {
    for (const auto& request : arrivals_) {
      const auto* answer = ask(request);
      if (answer == nullptr) continue;
      if (!answer->answered) object(cause{.kind = name_of(cause_kind::node_unresponsive), .node = request.node});
      for (const auto& line : answer->lines) judge(request, line);
    }
  }

  // A dependent that cannot start on the source is never at rest there, and the switchover may be its remedy.
  [[nodiscard]] bool retries_on_source(const supervisor::planned_step& step) const {
    const auto* failed = c_.state.find(cluster::failure_key{step.resource, step.node});
    return step.node == route_.from && step.resource != route_.resource && failed != nullptr &&
           failed->value.failed_starts > 0;
  }

  // An instance that the switchover would touch is not at rest.
  [[nodiscard]] std::optional<cause> busy_instance() const {
    std::set<check_request> touched{{route_.from, route_.resource}};
    for (const auto& step : plan_.steps)
      if (is_action(step)) touched.insert({step.node, step.resource});
    const bool retries =
        std::ranges::any_of(baseline_.steps, [&](const auto& step) { return retries_on_source(step); });
    for (const auto& step : baseline_.steps) {
      // Other starts on the source may wait for the one that fails.
      const bool is_down =
          step.node == route_.from && !holding_nodes(c_.state, step.resource, false).contains(step.node);
      if (touched.contains({step.node, step.resource}) && !retries_on_source(step) && !(retries && is_down))
        return cause{.kind = name_of(cause_kind::action_pending), .node = step.node, .resource = step.resource};
    }
    if (diagnosis::copies_of(c_.state, route_.resource).nodes(route_.promoted).contains(route_.from))
      return std::nullopt;
    return cause{.kind = name_of(cause_kind::action_pending), .node = route_.from, .resource = route_.resource};
  }

  // An operator who names the node may have fixed the cause.
  [[nodiscard]] std::optional<cause> earlier_failure() const {
    using supervisor::takeover;
    for (const auto& arrival : arrivals_) {
      const auto verdict =
          supervisor::judge_successor(c_.state, arrival.resource, arrival.node, config::role::promoted);
      if (verdict > takeover::promote_failed) continue;
      const auto& past = c_.state.find(cluster::failure_key{arrival.resource, arrival.node})->value;
      auto kind = verdict == takeover::promote_failed ? cause_kind::promote_failed : cause_kind::cannot_run;
      if (past.failed_starts > 0) kind = cause_kind::start_failed;
      return cause{.kind = name_of(kind),
                   .node = arrival.node,
                   .resource = arrival.resource,
                   .nodes = {arrival.node},
                   .detail = past.note};
    }
    return std::nullopt;
  }

  // A new primary gets the score of the old one, from its agent or from the switchover.
  [[nodiscard]] std::optional<cause> move_back() const {
    const auto after = cluster::what_if(plan_.after, [&](cluster::transaction& t) {
      for (const auto& primary : out_.progress.primaries)
        if (cluster::has_unchanged_scores(t.now(), primary)) cluster::exchange_scores(t, primary);
    });
    auto why = next_move({after, c_.operation, c_.seen}, out_.progress, cause_kind::would_move_back);
    if (!why) return why;
    for (const auto& subject : {why->resource.text, route_.subject})
      if (const auto* request = c_.state.find(cluster::directive_key{command::directive_kind::move, subject}))
        return cause{.kind = name_of(cause_kind::pinned), .node = request->value.to, .name = subject};
    return why;
  }

  const context& c_;
  const supervisor::plan& baseline_;
  const switchover_route& route_;
  examination& out_;
  supervisor::plan plan_;
  std::set<check_request> arrivals_;
};

// The scheduler's choice if the source and the rejected nodes were banned. Empty: there is none.
static node_name best_target(const context& c, const switchover_route& route, const node_set& rejected) {
  std::vector<effect> bans{ban_from(route, route.from)};
  for (const auto& node : rejected) bans.emplace_back(ban_from(route, node));
  const auto placed = scheduler::place_cluster(supposing(c, bans), scheduler::outlook::all_goes_well);
  const auto active = holding_nodes(c.state, route.resource, route.promoted);
  for (const auto& node : placed_nodes(placed.items, route.resource, route.promoted))
    if (!active.contains(node) && !rejected.contains(node)) return node;
  return {};
}

// The scheduler never proposes a replica without a usable score. The first one shows why there is no target.
static node_name first_replica(const cluster::state& s, const switchover_route& route) {
  const auto primaries = holding_nodes(s, route.resource, true);
  for (const auto& node : diagnosis::copies_of(s, route.resource).nodes())
    if (route.promoted && !primaries.contains(node)) return node;
  return {};
}

static void choose_target(const context& c, const supervisor::plan& baseline, switchover_route route,
                          examination& out) {
  node_set rejected;
  std::vector<cause> first_obstacles;
  while (rejected.size() < max_candidates && out.checks.size() + max_switchover_instances <= max_checks) {
    route.to = best_target(c, route, rejected);
    if (route.to.empty() && rejected.empty()) route.to = first_replica(c.state, route);
    if (route.to.empty()) break;
    examiner(c, baseline, route, out).run(false);
    if (out.checks_pending || out.obstacles.empty()) return;
    if (rejected.empty()) first_obstacles = out.obstacles;
    rejected.insert(route.to);
  }
  if (rejected.empty()) first_obstacles = {cause{.kind = name_of(cause_kind::no_target), .name = route.subject}};
  out.obstacles = std::move(first_obstacles);
}

examination examine(const context& c, const switchover& what) {
  const auto route = route_of(c.state, what);
  if (!route) return {.obstacles = {route.error()}};
  const auto baseline = plan_of(c, c.state);
  if (baseline.cut) return {.obstacles = {cause{name_of(cause_kind::plan_incomplete)}}};
  examination out;
  if (route->to.empty())
    choose_target(c, baseline, *route, out);
  else
    examiner(c, baseline, *route, out).run(true);
  TROUPE_ASSERT(out.checks.size() <= max_checks, "a switchover asks for a limited number of checks");
  return out;
}

// After a failed start the resource returns, so earlier failures are no loss.
std::optional<cause> loss_by(const context& c, const std::vector<effect>& claims, const node_name& to) {
  const auto found = cost_of({c.state, supposing(c, claims), c.seen});
  if (found.incomplete) return cause{name_of(cause_kind::plan_incomplete)};
  for (const auto& each : found.losses) {
    if (each.kind == loss_kind::failed && std::ranges::count(each.nodes, to) > 0) continue;
    if (each.kind == loss_kind::unconfirmed) return cause{name_of(cause_kind::not_ready), {}, each.resource};
    const auto awaited = each.kind == loss_kind::blocked ? each.nodes : std::vector<node_name>{};
    return cause{.kind = name_of(cause_kind::would_stop), .node = to, .resource = each.resource, .nodes = awaited};
  }
  return std::nullopt;
}

std::optional<cause> next_move(const context& c, const switchover_progress& p, cause_kind kind) {
  const auto items = placement_without_claims(c, p.route);
  for (const auto& r : p.resources) {
    const auto next = placed_nodes(items, r.resource, r.promoted);
    for (const auto& node : assigned_nodes(c.state, r.resource, r.promoted))
      if (std::ranges::count(r.nodes, node) > 0 && !next.contains(node))
        return limited(
            {.kind = name_of(kind), .node = node, .resource = r.resource, .nodes = {next.begin(), next.end()}});
  }
  return std::nullopt;
}

} // namespace troupe::operations::switching
