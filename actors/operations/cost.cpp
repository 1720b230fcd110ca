#include "actors/operations/cost.hpp"

#include "actors/cluster/guests.hpp"
#include "actors/cluster/holdings.hpp"
#include "actors/cluster/readiness.hpp"
#include "actors/cluster/reports/record_text.hpp"
#include "actors/cluster/requests/directive_claims.hpp"
#include "actors/cluster/what_if.hpp"
#include "actors/supervisor/survival/successor.hpp"
#include "messages/causes/kinds.hpp"

#include <algorithm>

namespace troupe::operations {

namespace cost_detail {

using config::role;
using supervisor::takeover;

struct outlook {
  outlook(const cluster::state& before, supervisor::plan made, const std::set<node_name>& ignored)
    : plan(std::move(made))
    , found(before, plan, ignored)
    , counted(found) {}
  outlook(const outlook&) = delete;

  supervisor::plan plan;
  diagnosis::cluster_diagnosis found;
  census counted;
};

std::set<node_name> fence_targets(const supervisor::plan& plan) {
  std::set<node_name> out;
  for (const auto& step : plan.steps)
    if (step.kind == supervisor::step_kind::fence) out.insert(step.node);
  return out;
}

bool is_left_alone(const cluster::state& s, const cluster::holder_key& key) {
  return cluster::left_alone(s, key.resource, key.node, cluster::group_of(s, key.resource));
}

// The daemon was stopped in maintenance. The node is fenced if its resources are managed again before it is back.
bool loses_its_grace(const cost_question& asked, const cluster::holder_key& key) {
  const auto* m = cluster::member_of(asked.before, key.node);
  return m != nullptr && std::holds_alternative<cluster::detached>(m->here) && is_left_alone(asked.before, key) &&
         !is_left_alone(asked.after, key);
}

// A start that fails in maintenance is not repeated on any node.
cluster::state without_abandoned_starts(const cost_question& asked) {
  auto s = asked.after;
  cluster::transaction t(s, s.index().next(), s.now(), {});
  for (const auto& [key, found] : asked.after.all<cluster::holder_key>()) {
    if (cluster::unfinished_action(found.value) != config::action::start || !is_left_alone(asked.after, key) ||
        is_left_alone(asked.before, key))
      continue;
    t.erase(key);
    if (!cluster::is_held_elsewhere(asked.after, key))
      t.put(cluster::directive_key{command::directive_kind::target_role, key.resource.text}, {.role = role::stopped});
  }
  t.commit();
  return s;
}

void add_failures(const cluster::state& s, const std::optional<node_name>& except, loss& found) {
  const auto& all = s.all<cluster::failure_key>();
  for (auto at = all.lower_bound({found.resource}); at != all.end() && at->first.resource == found.resource; ++at) {
    const auto& f = at->second.value;
    const auto& node = at->first.node;
    const auto verdict =
        supervisor::judge_successor(s, found.resource, node, found.primary ? role::promoted : role::started);
    const bool counts = found.primary ? verdict == takeover::promote_failed : supervisor::cannot_start(verdict);
    if (!counts || node == except) continue;
    found.is_untried = !found.primary && f.failed_starts == 0 && (found.nodes.empty() || found.is_untried);
    found.kind = loss_kind::failed;
    found.nodes.push_back(node);
    found.detail = cluster::failure_detail(f);
    found.failed_at = std::max(found.failed_at, f.last);
  }
}

// Also without the requests that keep resources from the other nodes for a while.
cluster::state at_its_best(const cluster::state& s, const node_name& except) {
  using command::directive_kind;
  return cluster::what_if(s, [&](cluster::transaction& t) {
    cluster::suppose_healthy(t, except);
    for (const auto& [key, found] : s.all<cluster::directive_key>()) {
      const bool of_other_node = key.subject != except.text && cluster::is_configured_node(s, node_name{key.subject});
      if (key.kind == directive_kind::ban || key.kind == directive_kind::move)
        cluster::rules::drop_claims_if(t, key, [](const cluster::directive& claim) {
          return claim.expires || claim.origin.kind == command::origin_kind::operation;
        });
      else if (of_other_node && (key.kind == directive_kind::standby || key.kind == directive_kind::maintenance))
        t.erase(key);
    }
  });
}

cluster::state with_bans(cluster::state s, const std::map<cluster::directive_key, role>& bans) {
  return cluster::what_if(std::move(s), [&](cluster::transaction& t) {
    for (const auto& [key, banned] : bans)
      if (banned == role::stopped || t.now().find(key) == nullptr) t.put(key, {.role = banned});
  });
}

// The resources of these nodes need other nodes, if the nodes are online and their fencing succeeds.
cluster::state without_nodes(const cluster::state& before, const std::vector<node_name>& fenced) {
  return cluster::what_if(before, [&](cluster::transaction& t) {
    for (const auto& node : fenced) {
      if (!cluster::acting_session(before, node)) continue;
      cluster::for_each_holder_on(before, node, [&](const cluster::holder_key& key, const auto&) { t.erase(key); });
      cluster::suppose_standby(t, node);
    }
  });
}

// A configuration change means to stop a resource only if it changes its `target`. It may also take the resource out
// of the reach of a start request, or into that of a stop request.
std::map<resource_name, role> wanted_roles(const cost_question& asked) {
  std::map<resource_name, role> wanted, targets;
  for (const auto& r : asked.after.config().value.resources)
    wanted.emplace(r.name, cluster::wanted_role(asked.after, r, cluster::group_of(asked.after, r.name)));
  const cluster::configuration_key configuration;
  if (asked.before.version_of(configuration) == asked.after.version_of(configuration)) return wanted;

  for (const auto& r : asked.after.config().value.resources) targets.emplace(r.name, r.target);
  for (const auto& r : asked.before.config().value.resources) {
    if (!targets.contains(r.name) || targets.at(r.name) != r.target) continue;
    const auto was = cluster::wanted_role(asked.before, r, cluster::group_of(asked.before, r.name));
    if (auto& is = wanted.at(r.name); is == role::stopped || was == role::promoted) is = was;
  }
  return wanted;
}

class comparison {
public:
  explicit comparison(const cost_question& asked)
    : asked_(asked)
    , ignored_(unresponsive_nodes(asked.seen))
    , wanted_(wanted_roles(asked)) {
    if (asked.departing) ignored_.erase(*asked.departing);
  }

  cost run() && {
    if (asked_.departing)
      out_.votes = cluster::can_spare(asked_.before, *asked_.departing, asked_.seen.faults, asked_.asking);
    auto with = look_at(asked_.after);
    out_.with = out_.without = with.counted;
    std::set<node_name> fenced_anyway;
    if (!serves_everything(with)) {
      auto without = look_at(asked_.before);
      out_.without = std::move(without.counted);
      fenced_anyway = fence_targets(without.plan);
    }
    for (auto& each : losses_between(with_promises(out_.without), out_.with)) add(each, with);
    add_unfit_successors(out_.without, out_.with);
    add_stranded(with.plan);
    add_fenced(fenced_anyway, with.plan);
    if (!fence_targets(with.plan).empty()) suppose_fencing_fails();
    suppose_starts_fail(out_.without, out_.with);
    mark_pinned();
    out_.plan = std::move(with.plan);
    return std::move(out_);
  }

private:
  // A plan supposes an election only for a primary that it ends itself. An earlier step may have ended one.
  [[nodiscard]] cluster::state with_pending_elections(cluster::state s) const {
    std::vector<resource_name> pending;
    for (const auto& each : asked_.promised)
      if (each.promoted && cluster::may_be_active(s, each.resource).promoted == 0) pending.push_back(each.resource);
    if (pending.empty()) return s;
    return cluster::what_if(std::move(s), [&](cluster::transaction& t) {
      for (const auto& resource : pending) supervisor::suppose_election(t, resource);
    });
  }

  outlook look_at(const cluster::state& s, bool fencing_succeeds = true) {
    const supervisor::plan_question question{
        .now = asked_.seen.now, .with_reasons = false, .fencing_succeeds = fencing_succeeds};
    auto plan = supervisor::make_plan(with_pending_elections(s), question, asked_.seen.self);
    out_.incomplete = out_.incomplete || plan.cut;
    return {s, std::move(plan), ignored_};
  }

  // Most requests leave nothing to do and nothing down. They need no second plan.
  [[nodiscard]] bool serves_everything(const outlook& with) const {
    return with.plan.steps.empty() && std::ranges::all_of(wanted_, [&](const auto& each) {
             const auto& counted = with.counted.of(each.first);
             return each.second == role::stopped ||
                    (each.second == role::promoted ? counted.promoted : counted.running) > 0;
           });
  }

  // An earlier step may have done damage that undoing it does not repair. A resource that is down without a failure
  // depends on one that an operator has stopped.
  [[nodiscard]] census with_promises(census expected) const {
    const bool can_return = asked_.departing && cluster::acting_session(asked_.before, *asked_.departing);
    for (const auto& each : asked_.promised) {
      auto& counted = expected.all[each.resource];
      if (!can_return || has_failures(asked_.after, each.resource)) counted.running = std::max(counted.running, 1U);
      if (each.promoted && counted.running > 0) counted.promoted = std::max(counted.promoted, 1U);
    }
    return expected;
  }

  [[nodiscard]] std::vector<loss> losses_between(const census& expected, const census& with) const {
    std::vector<loss> found;
    for (const auto& [resource, fate, was, will] : diagnosis::compare(expected, with)) {
      const auto wanted = wanted_.contains(resource) ? wanted_.at(resource) : role::stopped;
      if (will.running < was.running && wanted != role::stopped)
        found.push_back({.resource = resource, .remaining = will.running});
      if (will.running > 0 && will.promoted < was.promoted && wanted == role::promoted)
        found.push_back({.resource = resource, .primary = true, .remaining = will.promoted});
    }
    return found;
  }

  void add(loss found, outlook& with) {
    using diagnosis::blocker_kind;
    const auto why = with.found.of(found.resource).blocked_by.value_or(diagnosis::blocker{blocker_kind::no_node});
    if (why.kind <= blocker_kind::node_not_ready &&
        (ignored_.contains(why.node) || !cluster::acting_session(asked_.after, why.node))) {
      found.kind = loss_kind::blocked;
      found.nodes = {why.node};
    } else if (found.kind == loss_kind::no_node && row_of(why.kind).scope == diagnosis::blocker_scope::failure) {
      add_failures(asked_.after, asked_.departing, found);
    } else if (found.kind == loss_kind::no_node && found.primary && why.kind == blocker_kind::lagging) {
      found.is_lag = true;
      found.nodes = {why.node};
      found.detail = supervisor::lag_text(with.plan.after, found.resource, why.node);
    }
    if (found.is_outage() && found.kind != loss_kind::failed) certain_.emplace(found.resource, found.primary);
    out_.losses.push_back(std::move(found));
  }

  [[nodiscard]] bool is_certain(const loss& found) const {
    return certain_.contains({found.resource, false}) || certain_.contains({found.resource, found.primary});
  }

  // Only for resources that serve now, and would be interrupted.
  void add_unfit_successors(const census& without, const census& with) {
    const census present(asked_.before);
    for (const auto& [resource, planned] : with.all) {
      const auto& now = present.of(resource);
      if (std::ranges::includes(planned.places, now.places)) continue;
      for (const auto& [node, as] : planned.places) {
        if (without.of(resource).places.contains({node, as})) continue;
        const auto verdict = supervisor::judge_successor(asked_.before, resource, node, as);
        if (verdict == takeover::lags) out_.lagging.push_back({resource, node});
        if (verdict == takeover::gated) out_.gated.push_back({resource, node});
      }
    }
  }

  void add_stranded(const supervisor::plan& plan) {
    const auto blocked = std::ranges::find_if(plan.waits, &supervisor::wait::for_unmanaged);
    for (const auto& [key, found] : plan.after.all<cluster::holder_key>()) {
      if (key.node != asked_.departing) continue;
      const bool waits = blocked != plan.waits.end() && !is_left_alone(plan.after, key);
      out_.losses.push_back(
          {.kind = loss_kind::stranded, .resource = waits ? blocked->resource : key.resource, .delays_stop = waits});
    }
  }

  void add_fenced(const std::set<node_name>& anyway, const supervisor::plan& with) {
    if (asked_.after.config().value.fencing == config::fencing_policy::off) return;
    auto targets = fence_targets(with);
    for (const auto& [key, found] : asked_.before.all<cluster::holder_key>())
      if (loses_its_grace(asked_, key)) targets.insert(key.node);
    std::erase_if(targets, [&](const auto& node) { return cluster::is_guest(asked_.after, node); }); // it is a resource
    std::ranges::set_difference(targets, anyway, std::back_inserter(out_.fenced));
  }

  void suppose_fencing_fails() {
    const auto after = without_nodes(asked_.after, out_.fenced);
    auto with = look_at(after, false);
    for (auto& each : losses_between(look_at(asked_.before, false).counted, with.counted)) {
      each.kind = loss_kind::blocked;
      if (!is_certain(each)) add(each, with);
    }
  }

  // The starts and promotions that the result depends on, except those that the request itself causes.
  [[nodiscard]] std::map<cluster::directive_key, role> pending_starts(const census& without, const census& with) const {
    const census present(asked_.before);
    std::map<cluster::directive_key, role> bans;
    for (const auto& [resource, planned] : with.all)
      for (const auto& [node, as] : planned.places) {
        const auto& ready = present.of(resource).places;
        if (ready.contains({node, as}) || ready.contains({node, role::promoted})) continue;
        std::optional<config::action> begun;
        bool has_run = false;
        cluster::for_each_holder_of(asked_.before, resource, [&, &on = node](const auto& key, const auto& h) {
          if (key.node != on) return;
          begun = cluster::unfinished_action(h);
          has_run = works(state_of(asked_.before, key, h));
        });
        const auto& anyway = without.of(resource).places;
        const cluster::directive_key key{command::directive_kind::ban, resource.text, node};
        const bool starts = anyway.contains({node, role::started}) || anyway.contains({node, role::promoted});
        if (begun == config::action::start || (starts && !has_run))
          bans.emplace(key, role::stopped);
        else if (as == role::promoted && (begun == config::action::promote || anyway.contains({node, as})))
          bans.emplace(key, role::promoted);
      }
    return bans;
  }

  void suppose_starts_fail(const census& planned_without, const census& planned_with) {
    const auto bans = pending_starts(planned_without, planned_with);
    if (bans.empty()) return;
    for (auto& each : losses_between(look_at(with_bans(asked_.before, bans)).counted,
                                     look_at(with_bans(without_abandoned_starts(asked_), bans)).counted)) {
      each.kind = loss_kind::unconfirmed;
      if (each.is_outage() && !is_certain(each)) out_.losses.push_back(std::move(each));
    }
  }

  void mark_pinned() {
    const auto is_candidate = [](const loss& each) { return each.is_outage() && each.kind != loss_kind::stranded; };
    if (!asked_.departing || std::ranges::none_of(out_.losses, is_candidate)) return;
    const auto at_best = look_at(at_its_best(asked_.after, *asked_.departing)).counted;
    for (auto& each : out_.losses) {
      const auto& best = at_best.of(each.resource);
      each.pinned = is_candidate(each) && (each.primary ? best.promoted : best.running) == 0;
    }
  }

  const cost_question& asked_;
  std::set<node_name> ignored_;
  std::map<resource_name, role> wanted_;
  std::set<std::pair<resource_name, bool>> certain_; // outages that need no further bad luck; true: of the primary
  cost out_;
};

} // namespace cost_detail

cost cost_of(const cost_question& asked) {
  return cost_detail::comparison(asked).run();
}

cause lag_cause(const cluster::state& s, const successor& lagging) {
  return {.kind = name_of(cause_kind::replica_behind),
          .node = lagging.node,
          .resource = lagging.resource,
          .detail = supervisor::lag_text(s, lagging.resource, lagging.node)};
}

cause lag_cause(const loss& of_primary) {
  return {.kind = name_of(cause_kind::replica_behind),
          .node = of_primary.nodes.front(),
          .resource = of_primary.resource,
          .detail = of_primary.detail};
}

cause gate_cause(const successor& gated) {
  return {.kind = name_of(cause_kind::late_fencing), .resource = gated.resource, .nodes = {gated.node}};
}

bool has_failures(const cluster::state& s, const resource_name& resource) {
  const auto& all = s.all<cluster::failure_key>();
  const auto first = all.lower_bound({resource});
  return first != all.end() && first->first.resource == resource;
}

std::set<node_name> unresponsive_nodes(const observations& seen) {
  auto nodes = seen.faults.stalled;
  nodes.insert(seen.faults.silent.begin(), seen.faults.silent.end());
  return nodes;
}

} // namespace troupe::operations
