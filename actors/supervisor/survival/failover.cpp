#include "actors/supervisor/survival/failover.hpp"

#include "actors/cluster/addresses/address_tracking.hpp"
#include "actors/cluster/addresses/pair_loss.hpp"
#include "actors/cluster/attributes/conditions.hpp"
#include "actors/cluster/fencing/storage_access.hpp"
#include "actors/cluster/holdings.hpp"
#include "actors/scheduler/native/place_cluster.hpp"
#include "actors/supervisor/actions/undone.hpp"
#include "actors/supervisor/survival/successor.hpp"
#include "messages/promotion.hpp"

#include <algorithm>

namespace troupe::supervisor {

namespace failover_detail {

using cluster::directive_key;
using cluster::holder;
using cluster::holder_key;
using command::directive_kind;
using console::failover_obstacle;
using console::obstacle_kind;

// The highest role among the healthy instances on reachable nodes for which `counts` is true.
template <class Counts>
config::role served_role(const cluster::state& s, const resource_name& r, Counts counts) {
  auto best = config::role::stopped;
  cluster::for_each_holder_of(s, r, [&](const holder_key& key, const holder& h) {
    const auto* runs = std::get_if<cluster::running>(&h.now);
    const auto* m = cluster::member_of(s, key.node);
    bool serves = runs != nullptr && runs->healthy && m != nullptr && m->boot == key.boot &&
                  (cluster::is_trusted(*m) || cluster::is_observed(s, key));
    if (serves && !cluster::is_unfit(s, r, key.node) && counts(key)) best = std::max(best, h.role);
  });
  return best;
}

config::role served_role(const cluster::state& s, const resource_name& r) {
  return served_role(s, r, [](const holder_key&) { return true; });
}

// Unset if the node can take over. A plan promotes only where the score allows it.
std::optional<obstacle_kind> obstacle_for(takeover verdict) {
  switch (verdict) {
  case takeover::cannot_run:
  case takeover::start_failed:
  case takeover::promote_failed: return obstacle_kind::start_failed;
  case takeover::lags: return obstacle_kind::replica_behind;
  case takeover::gated: return obstacle_kind::late_fencing;
  case takeover::no_score:
  case takeover::agent_decides:
  case takeover::able: break;
  }
  return std::nullopt;
}

void name_resource(failover_obstacle& to, const resource_name& r) {
  if (to.resources.size() < console::max_obstacle_resources)
    to.resources.push_back(r);
  else
    ++to.more;
}

// Why a plain pair would not serve the address after this loss. Unset: it would, or it does not serve it now.
std::optional<failover_obstacle> pair_obstacle(const cluster::state& before, const std::vector<node_name>& lost,
                                               const std::map<resource_name, node_name>& served,
                                               const resource_name& r) {
  if (served_role(before, r) == config::role::stopped) return std::nullopt;
  const auto survivor = cluster::peer_in_pair(before, lost.front()).value_or(lost.front());
  if (lost.size() > 1) return failover_obstacle{obstacle_kind::no_quorum};
  if (!cluster::is_trusted(*cluster::member_of(before, survivor)))
    return failover_obstacle{obstacle_kind::no_quorum, survivor};
  if (served.contains(r) && !cluster::is_unfit(before, r, survivor)) return std::nullopt;
  const auto forbidden = cluster::prohibitions_on(before, survivor);
  if (!forbidden.contains(r)) return failover_obstacle{obstacle_kind::unfit_node, survivor};
  switch (forbidden.at(r)) {
  case cluster::prohibition::stopped: return std::nullopt;
  case cluster::prohibition::standby: return failover_obstacle{obstacle_kind::standby, survivor};
  case cluster::prohibition::banned: return failover_obstacle{obstacle_kind::no_node};
  case cluster::prohibition::maintenance: break;
  }
  for (const auto& subject : {std::string{}, survivor.text, lost.front().text, cluster::group_of(before, r), r.text})
    if (before.find(directive_key{directive_kind::maintenance, subject}) != nullptr)
      return failover_obstacle{.kind = obstacle_kind::maintenance, .directive_subject = subject};
  return failover_obstacle{obstacle_kind::unmanaged};
}

// Such an address outlasts the voter, although that loss ends quorum.
bool stays_on_cut_off_peer(const cluster::state& s, const std::vector<node_name>& lost, const resource_name& r) {
  return cluster::any_holder_of(s, r, [&](const holder_key& key, const holder&) {
    return cluster::is_observed(s, key) && std::ranges::count(lost, key.node) == 0;
  });
}

class diagnosis {
public:
  diagnosis(const cluster::state& before, const plan& made)
    : before_(before)
    , made_(made)
    , after_(made.after)
    , served_(served_by_survivor(before, [&](const node_name& n) { return std::ranges::count(made.lost, n) > 0; })) {}

  // Unset if the resource recovers.
  std::optional<failover_obstacle> of(const config::resource& r) {
    if (!made_.lost.empty() && cluster::fails_over_in_pair(after_, r.name) &&
        cluster::fails_over_in_pair(before_, r.name))
      return pair_obstacle(before_, made_.lost, served_, r.name);
    if (made_.leaderless) return std::nullopt; // a new address of a pair, which does not run yet
    std::optional<failover_obstacle> unfit;
    auto role = served_role(after_, r.name, [&](const holder_key& key) {
      const auto kind = obstacle_for(judge_successor(before_, r.name, key.node, after_.find(key)->value.role));
      if (kind) unfit = failover_obstacle{*kind, key.node};
      return !kind;
    });
    if (role >= served_role(before_, r.name)) return std::nullopt;
    if (role >= cluster::wanted_role(after_, r, cluster::group_of(after_, r.name))) return std::nullopt;
    if (auto found = not_managed(r.name, {})) return found;
    for (const auto& node : made_.lost)
      if (cluster::may_be_active_on(after_, r.name, node).active > 0) return not_released(r.name, node);
    if (unfit) return unfit;
    const auto* assigned = after_.find(cluster::assignment_key{r.name});
    if (assigned == nullptr || assigned->value.places.empty()) return not_placed(r.name);
    for (const auto& place : assigned->value.places)
      if (cluster::is_unfit(after_, r.name, place.node))
        return failover_obstacle{obstacle_kind::unfit_node, place.node};
    if (role != config::role::stopped &&
        std::ranges::count(assigned->value.places, config::role::promoted, &command::placement::role) == 0) {
      const auto lagging = lagging_replica(after_, r.name);
      return lagging ? failover_obstacle{obstacle_kind::replica_behind, *lagging}
                     : failover_obstacle{obstacle_kind::not_promotable};
    }
    for (const auto& w : made_.waits)
      if (auto found = w.why == hold::unmanaged ? not_managed(w.at.resource, w.at.node) : std::nullopt) return found;
    return failover_obstacle{obstacle_kind::blocked};
  }

private:
  [[nodiscard]] std::optional<failover_obstacle> not_managed(const resource_name& r, const node_name& node) const {
    const auto group = cluster::group_of(after_, r);
    if (!cluster::left_alone(after_, r, node, group)) return std::nullopt;
    for (const auto& subject : {std::string{}, node.text, group, r.text})
      if (after_.find(directive_key{directive_kind::maintenance, subject}) != nullptr)
        return failover_obstacle{.kind = obstacle_kind::maintenance, .directive_subject = subject};
    return failover_obstacle{obstacle_kind::unmanaged};
  }

  [[nodiscard]] failover_obstacle not_released(const resource_name& r, const node_name& node) const {
    const auto& c = after_.config().value;
    if (cluster::is_braked(after_, *cluster::member_of(after_, node))) return {obstacle_kind::mass_loss, node};
    if (cluster::dead_but_held(after_, node)) return {obstacle_kind::proof_not_accepted, node};
    if (auto failed = made_.failed_fencing.find(node); failed != made_.failed_fencing.end())
      return device_obstacle(c, made_.lost_sites, failed->second, node);
    if (config::can_be_proved_dead(c, node) || config::machine_of(c, node) != nullptr)
      return not_managed(r, node).value_or(failover_obstacle{obstacle_kind::blocked});
    bool has_device = !config::storage_devices_of(c, node).empty();
    return {has_device ? obstacle_kind::proof_not_accepted : obstacle_kind::no_fence_device, node};
  }

  // The scheduler decides whether standby or maintenance of a node is the cause: it places again without them.
  failover_obstacle not_placed(const resource_name& r) {
    if (!unrestricted_) {
      auto copy = after_;
      cluster::transaction lifted(copy, copy.index().next(), copy.now(), {});
      for (const auto& n : after_.config().value.nodes)
        for (auto kind : {directive_kind::standby, directive_kind::maintenance})
          lifted.erase(directive_key{kind, n.name.text});
      unrestricted_ = scheduler::place_cluster(copy, scheduler::outlook::all_goes_well).items;
    }
    auto item = std::ranges::lower_bound(*unrestricted_, r, {}, &command::assignment::resource);
    TROUPE_ASSERT(item != unrestricted_->end() && item->resource == r, "the scheduler answers for every resource");
    for (const auto& place : item->places) {
      if (auto found = not_managed(r, place.node)) return *found;
      if (after_.find(directive_key{directive_kind::standby, place.node.text}) != nullptr)
        return {obstacle_kind::standby, place.node};
    }
    return {obstacle_kind::no_node};
  }

  const cluster::state& before_;
  const plan& made_;
  const cluster::state& after_;
  std::map<resource_name, node_name> served_;
  std::optional<std::vector<command::assignment>> unrestricted_;
};

} // namespace failover_detail

std::optional<console::failover_obstacle> present_outage(const cluster::state& s) {
  console::failover_obstacle down{console::obstacle_kind::resources_down};
  auto missed = cluster::missed_tickets(s);
  std::vector<resource_name> names;
  for (const auto& r : s.config().value.resources) {
    auto role = failover_detail::served_role(s, r.name);
    if (role == (r.promotable ? config::role::promoted : config::role::started)) continue;
    const auto group = cluster::group_of(s, r.name);
    auto lacks_ticket = [&](bool promoted) {
      return missed.contains({r.name.text, promoted}) || missed.contains({group, promoted});
    };
    if (lacks_ticket(false) || (role != config::role::stopped && lacks_ticket(true))) continue;
    const auto* target = s.find(cluster::directive_key{command::directive_kind::target_role, r.name.text});
    const bool failed = target != nullptr && target->value.origin.kind == command::origin_kind::failure_policy;
    if (failed || role < cluster::wanted_role(s, r, group)) names.push_back(r.name);
  }
  // The advice names the first one, which should be a cause and not a resource that depends on it.
  const auto& failures = s.all<cluster::failure_key>();
  std::stable_partition(names.begin(), names.end(), [&](const resource_name& r) {
    const auto first = failures.lower_bound({r, {}});
    return first != failures.end() && first->first.resource == r;
  });
  for (const auto& r : names) failover_detail::name_resource(down, r);
  return down.resources.empty() ? std::nullopt : std::optional(down);
}

command::attributes doubtful_promotion_scores(const cluster::state& s) {
  std::vector<command::attribute_item> scores;
  const auto& failures = s.all<cluster::failure_key>();
  for (const auto& r : s.config().value.resources) {
    if (!r.promotable) continue;
    for (auto at = failures.lower_bound({r.name, {}}); at != failures.end() && at->first.resource == r.name; ++at)
      if (cluster::acting_session(s, at->first.node) &&
          cannot_start(judge_successor(s, r.name, at->first.node, config::role::started)))
        scores.push_back({at->first.node, command::lifetime::reboot, promotion_attribute(r.name), "-INFINITY"});
  }
  return {std::move(scores)};
}

std::vector<resource_name> surviving_pair_addresses(const cluster::state& s) {
  auto out = cluster::pair_addresses(s);
  if (out.empty()) return out;
  for (const auto& n : s.config().value.nodes) {
    const auto servable = cluster::servable_alone(s, n.name);
    const bool is_online = cluster::is_trusted(*cluster::member_of(s, n.name));
    std::erase_if(out, [&](const resource_name& r) {
      return !is_online || !servable.contains(r) || cluster::is_unfit(s, r, n.name) ||
             failover_detail::served_role(s, r) == config::role::stopped;
    });
  }
  return out;
}

std::optional<console::failover_obstacle> failover_obstacle_of(const cluster::state& before, const plan& made) {
  auto found = cluster::has_only_pair_addresses(made.after) ? std::nullopt : made.quorum_obstacle;
  if (made.cut || !made.refused.empty()) found = {console::obstacle_kind::not_checked};
  if (!found) {
    failover_detail::diagnosis cause(before, made);
    for (const auto& r : made.after.config().value.resources) {
      auto own = cause.of(r);
      if (!own) continue;
      if (!found || own->kind < found->kind) found = own;
      if (own->kind == found->kind && !failover_detail::stays_on_cut_off_peer(before, made.lost, r.name))
        failover_detail::name_resource(*found, r.name);
    }
  }
  if (found) found->lost = made.lost;
  if (found && made.only_whole_sites) found->lost_sites.assign(made.lost_sites.begin(), made.lost_sites.end());
  return found;
}

} // namespace troupe::supervisor
