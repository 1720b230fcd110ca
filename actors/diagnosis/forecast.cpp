#include "actors/diagnosis/forecast.hpp"

#include "actors/cluster/addresses/address_tracking.hpp"
#include "actors/cluster/addresses/pair_loss.hpp"
#include "actors/cluster/attributes/conditions.hpp"
#include "actors/cluster/fencing/storage_access.hpp"
#include "actors/cluster/what_if.hpp"
#include "actors/scheduler/native/place_cluster.hpp"
#include "actors/supervisor/survival/successor.hpp"
#include "messages/config/node_kinds.hpp"

#include <algorithm>

namespace troupe::diagnosis {

namespace forecasting {

using config::role;
using console::failover_obstacle;
using console::fate;
using console::obstacle_kind;

void name_resource(failover_obstacle& to, const resource_name& r) {
  if (to.resources.size() < console::max_obstacle_resources)
    to.resources.push_back(r);
  else
    ++to.more;
}

failover_obstacle obstacle_of(const blocker& b) {
  failover_obstacle out{row_of(b.kind).obstacle};
  if (b.kind == blocker_kind::maintenance) out.directive_subject = b.subject;
  if (out.kind == obstacle_kind::standby || out.kind == obstacle_kind::start_failed ||
      out.kind > obstacle_kind::blocked)
    out.node = b.node;
  return out;
}

// Why a plain pair would not serve the address after this loss.
std::optional<failover_obstacle> pair_obstacle(const cluster::state& before, const std::vector<node_name>& lost,
                                               const resource_name& r) {
  const auto survivor = cluster::peer_in_pair(before, lost.front()).value_or(lost.front());
  if (lost.size() > 1) return failover_obstacle{obstacle_kind::no_quorum};
  if (!cluster::is_trusted(*cluster::member_of(before, survivor)))
    return failover_obstacle{obstacle_kind::no_quorum, survivor};
  const auto served = supervisor::served_by_survivor(before, [&](const node_name& n) { return n != survivor; });
  if (served.contains(r) && !cluster::is_unfit(before, r, survivor)) return std::nullopt;
  const auto forbidden = cluster::prohibitions_on(before, survivor);
  if (!forbidden.contains(r)) return failover_obstacle{obstacle_kind::unfit_node, survivor};
  if (forbidden.at(r) == cluster::prohibition::stopped) return std::nullopt;
  const cluster_diagnosis present(before);
  const auto found =
      present.maintenance_of(r, lost.front()).or_else([&] { return present.obstacle(r, survivor, role::started); });
  return found ? obstacle_of(*found) : failover_obstacle{obstacle_kind::no_node};
}

// Why the plan could not fence the node.
failover_obstacle fencing_obstacle(cluster_diagnosis& after, const supervisor::plan& made, const blocker& b) {
  const auto& s = made.after;
  const auto& c = s.config().value;
  const auto& node = b.node;
  const auto held = after.maintenance_of(b.resource, node);
  if (held && held->subject != node.text) return obstacle_of(*held);
  if (cluster::is_braked(s, *cluster::member_of(s, node))) return {obstacle_kind::mass_loss, node};
  if (cluster::dead_but_held(s, node)) return {obstacle_kind::proof_not_accepted, node};
  if (const auto failed = made.failed_fencing.find(node); failed != made.failed_fencing.end())
    return supervisor::device_obstacle(c, made.lost_sites, failed->second, node);
  if (config::can_be_proved_dead(c, node) || config::machine_of(c, node) != nullptr)
    return obstacle_of(held.value_or(b));
  const bool has_device = !config::storage_devices_of(c, node).empty();
  return {has_device ? obstacle_kind::proof_not_accepted : obstacle_kind::no_fence_device, node};
}

struct stays_down {
  resource_name resource;
  failover_obstacle why;
  bool is_dependent = false;
};

std::vector<stays_down> find_outages(const cluster::state& before, const census& present,
                                     const supervisor::plan& made) {
  std::vector<stays_down> out;
  const auto pair_addresses = made.lost.empty() ? std::vector<resource_name>{} : cluster::pair_addresses(before);
  const auto is_paired = [&](const resource_name& r) {
    return std::ranges::binary_search(pair_addresses, r) && cluster::fails_over_in_pair(made.after, r);
  };
  for (const auto& r : pair_addresses)
    if (is_paired(r) && present.of(r).served != role::stopped)
      if (auto why = pair_obstacle(before, made.lost, r)) out.push_back({r, std::move(*why)});
  if (made.leaderless) return out;
  cluster_diagnosis after(before, made);
  for (const auto& each : compare(present, census(after))) {
    if (each.after.served >= each.before.served || is_paired(each.resource)) continue;
    if (each.after.served >= after.of(each.resource).line.wanted) continue;
    const auto root = after.root_cause(each.resource).value_or(blocker{blocker_kind::not_running, each.resource});
    const bool is_unfenced = root.kind <= blocker_kind::node_not_ready && std::ranges::contains(made.lost, root.node);
    auto why = is_unfenced ? fencing_obstacle(after, made, root) : obstacle_of(root);
    if (why.kind == obstacle_kind::no_node && after.of(root.resource).line.now == console::service_state::not_promoted)
      why.kind = obstacle_kind::not_promotable;
    out.push_back({each.resource, std::move(why), root.resource != each.resource});
  }
  return out;
}

// Each node then decides by itself. A pair's survivor also takes addresses over.
census census_without_quorum(const census& before, const supervisor::plan& made, bool cut_off) {
  const auto& lost = *made.without_quorum;
  census out;
  const auto add = [&](const resource_name& r, const node_name& node, role as) {
    out.all[r].add(node, as);
    out.all[r].served = std::max(out.all[r].served, as);
  };
  for (const auto& [r, was] : before.all) {
    const bool is_paired = cluster::fails_over_in_pair(made.after, r);
    if (const auto survivor = lost.served_by_survivor.find(r); survivor != lost.served_by_survivor.end())
      add(r, survivor->second, role::started);
    else
      for (const auto& [node, as] : was.places) {
        const auto* held = cluster::holder_on(made.after, r, node);
        const bool is_alive = cut_off || !std::ranges::contains(made.lost, node);
        if (held != nullptr && is_alive &&
            (is_paired ? !cluster::acting_session(made.after, node) : lost.kept.contains({r, node})))
          add(r, node, std::min(as, held->role));
      }
  }
  return out;
}

std::string quorum_text(const supervisor::plan& made, bool cut_off) {
  const auto& s = made.after;
  const auto& lost = *made.without_quorum;
  const bool has_pair = !cluster::pair_addresses(s).empty();
  const bool stops = s.config().value.no_quorum == config::no_quorum_policy::stop;
  const bool all_stop = stops && !lost.is_half;
  std::string out =
      all_stop ? "no quorum, so every node stops its resources" : "no quorum, so no resource is recovered";
  if (cluster::has_only_pair_addresses(s))
    out = "no quorum, so the configuration cannot change";
  else if (has_pair)
    out += ", except for addresses with pair-failover";
  else if (all_stop && !lost.served_alone.empty())
    out += ", except for addresses that need only their lease";
  const auto fences_itself = [&](const auto& row) {
    return supervisor::fences_itself_without_quorum(s, row.first.node);
  };
  if (!stops && std::ranges::any_of(s.all<cluster::lease_key>(), fences_itself))
    out += "; nodes with an armed watchdog stop their resources or are reset";
  return cut_off && has_pair ? out + "; if ARP does not pass either, both nodes serve the addresses" : out;
}

// The scheduler chooses a node that the agent has rejected only because it has no better one.
role best_role(const cluster::state& s, const resource_name& r, const std::vector<command::placement>& places) {
  auto best = role::stopped;
  for (const auto& p : places)
    if (supervisor::judge_successor(s, r, p.node, role::started) != supervisor::takeover::cannot_run)
      best = std::max(best, p.role);
  return best;
}

// A node that a late power-off may still hit only delays the failover, as in a plan.
std::map<resource_name, role> roles_without(cluster::state& copy, const node_name& lost, bool if_healthy) {
  cluster::transaction t(copy, copy.index().next(), copy.now(), {}); // undone at its end
  const auto& s = t.now();
  if (if_healthy) cluster::suppose_healthy(t);
  for (const auto& n : s.config().value.nodes)
    t.update(cluster::member_key{n.name}, [](cluster::member& m) { m.acts_from = {}; });
  t.update(cluster::member_key{lost}, [](cluster::member& m) { m.here = cluster::down{}; });
  cluster::for_each_holder_on(s, lost, [&](const cluster::holder_key& key, const cluster::holder& h) {
    if (h.role == role::promoted) supervisor::suppose_election(t, key.resource);
  });
  std::map<resource_name, role> out;
  for (const auto& item : scheduler::place_cluster(s).items)
    out[item.resource] = best_role(s, item.resource, item.places);
  return out;
}

} // namespace forecasting

using namespace forecasting;

std::optional<failover_obstacle> present_outage(const cluster::state& s) {
  cluster_diagnosis present(s);
  std::vector<std::pair<int, resource_name>> down;
  for (const auto& r : s.config().value.resources) {
    const auto served = served_role(present.instances_of(r.name));
    if (served == (r.promotable ? role::promoted : role::started)) continue;
    const auto& c = present.of(r.name);
    const auto* target = s.find(cluster::directive_key{command::directive_kind::target_role, r.name.text});
    const bool has_given_up = target != nullptr && target->value.origin.kind == command::origin_kind::failure_policy;
    if ((has_given_up || served < c.line.wanted) && !present.lacks_ticket(r.name, served))
      down.emplace_back(c.failed_on ? 0 : c.line.needs_resource.empty() ? 1 : 2, r.name);
  }
  if (down.empty()) return std::nullopt;
  std::ranges::sort(down); // the advice names the first one, which should be a cause and not a dependent
  failover_obstacle out{obstacle_kind::resources_down};
  for (const auto& [rank, r] : down) name_resource(out, r);
  return out;
}

std::vector<resource_name> surviving_pair_addresses(const cluster::state& s) {
  auto out = cluster::pair_addresses(s);
  if (out.empty()) return out;
  const cluster_diagnosis present(s);
  for (const auto& n : s.config().value.nodes) {
    const auto servable = cluster::servable_alone(s, n.name);
    std::erase_if(out, [&](const resource_name& r) {
      return !cluster::is_trusted(*cluster::member_of(s, n.name)) || !servable.contains(r) ||
             cluster::is_unfit(s, r, n.name) || served_role(present.instances_of(r)) == role::stopped;
    });
  }
  return out;
}

std::optional<failover_obstacle> failover_obstacle_of(const cluster::state& before, const census& present,
                                                      const supervisor::plan& made) {
  auto found = cluster::has_only_pair_addresses(made.after) ? std::nullopt : made.quorum_obstacle;
  if (made.cut || !made.refused.empty()) found = {obstacle_kind::not_checked};
  auto down = found ? std::vector<stays_down>{} : find_outages(before, present, made);
  std::ranges::stable_sort(down, {}, [](const stays_down& d) { return std::pair{d.why.kind, d.is_dependent}; });
  for (const auto& each : down) {
    if (!found) found = each.why;
    // An address on a cut-off peer outlasts the voter, although that loss ends quorum.
    const bool stays = cluster::any_holder_of(before, each.resource, [&](const cluster::holder_key& key, const auto&) {
      return cluster::is_observed(before, key) && !std::ranges::contains(made.lost, key.node);
    });
    const bool has_no_replica = each.is_dependent && each.why.kind == obstacle_kind::replica_behind;
    if (each.why.kind == found->kind && !stays && !has_no_replica) name_resource(*found, each.resource);
  }
  if (found) found->lost = made.lost;
  if (found && made.only_whole_sites) found->lost_sites.assign(made.lost_sites.begin(), made.lost_sites.end());
  return found;
}

console::loss_effects effects_of_loss(const cluster::state& before, const supervisor::plan& calm,
                                      const supervisor::plan& made, bool cut_off) {
  const census was(cluster_diagnosis(before, calm));
  cluster_diagnosis after(before, made);
  auto found = compare(was, made.leaderless ? census_without_quorum(was, made, cut_off) : census(after), made.steps);
  console::loss_effects out{.unharmed = static_cast<std::uint32_t>(was.all.size() - found.size()),
                            .why = made.leaderless ? quorum_text(made, cut_off) : ""};
  for (auto& each : found) {
    const auto root = each.is == fate::down && !made.leaderless ? after.root_cause(each.resource) : std::nullopt;
    if (root && root->kind == blocker_kind::lagging && root->resource == each.resource) {
      out.why = each.after.promoted > 0 ? "a replica that lags is promoted, which may lose data"
                                        : "the replica on " + root->node.text + " lags, and is not promoted";
      if (each.after.promoted > 0) each.is = fate::moves;
    }
    const auto to = each.after.nodes(each.is != fate::reduced && each.after.promoted > 0);
    const auto has_run_on = [&](const node_name& n) { return each.before.nodes().contains(n); };
    out.harmed.push_back({each.resource, each.is,
                          each.is == fate::down ? std::vector<node_name>{} : std::vector(to.begin(), to.end()),
                          std::ranges::any_of(made.lost, has_run_on), made.leaderless && each.is == fate::moves});
  }
  std::ranges::stable_sort(out.harmed, {}, &console::effect_line::is);
  return out;
}

std::vector<resource_name> without_successor(cluster::state& copy, const node_name& lost) {
  std::vector<std::pair<resource_name, role>> down;
  for (const auto& [r, best] : roles_without(copy, lost, false))
    if (const auto* assigned = copy.find(cluster::assignment_key{r}))
      if (const auto now = best_role(copy, r, assigned->value.places); best < now) down.emplace_back(r, now);
  const auto if_healthy = down.empty() ? std::map<resource_name, role>{} : roles_without(copy, lost, true);
  std::vector<resource_name> out;
  for (const auto& [r, now] : down)
    if (if_healthy.at(r) >= now) out.push_back(r);
  return out;
}

} // namespace troupe::diagnosis
