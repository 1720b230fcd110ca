// Which dependents a stop or demotion waits for: finds the stop orders that apply and the state of each dependent, and
// asks cluster::judge_stop().
#include "actors/cluster/stop_order/former_orders.hpp"
#include "actors/cluster/stop_order/stop_rule.hpp"
#include "actors/env/plant.hpp"
#include "actors/env/plant_hooks.hpp"
#include "actors/supervisor/actions/situation.hpp"

#include <algorithm>

namespace troupe::supervisor {

using command::cell;
using config::action;
using config::role;

namespace stop_wait_detail {

bool heeds_only_direct_orders(const planner_plants& plants) {
  return plants.hooks != nullptr && plants.hooks->has(env::plant::only_direct_stop_orders);
}

// The stop or demotion of the dependent that this order puts first.
stop_question follow(stop_question from, const edge& e) {
  from.resource = e.other;
  from.only_demote = e.then_action == action::promote;
  if (!e.same_node && !from.local) from.node = {};
  return from;
}

// An instance of an earlier boot cannot be stopped. It may await a fencing that first needs other resources to stop.
bool has_role(const situation& sees, const resource_name& r, const node_name& n, bool promoted) {
  const auto* h = sees.holder(r, n);
  return h != nullptr && (!promoted || h->role == role::promoted);
}

// The nodes on which the cluster would have to carry out this stop or demotion.
std::vector<node_name> active_on(const situation& sees, const stop_question& asked) {
  auto nodes = sees.held_on(asked.resource);
  std::erase_if(nodes, [&](const node_name& n) {
    return (!asked.node.empty() && n != asked.node) || !has_role(sees, asked.resource, n, asked.only_demote) ||
           !sees.managed(asked.resource, n);
  });
  return nodes;
}

// Its instances may never be known to have stopped.
bool resists_fencing(const cluster::state& s, const node_name& n) {
  const auto* tried = s.find(cluster::attempt_key{n});
  return tried != nullptr && tried->value.failures > 0 && !cluster::is_trusted(*cluster::member_of(s, n));
}

bool is_leaving(situation& sees, const stop_question& asked, const node_name& n) {
  if (!sees.stays(asked.resource, n)) return true;
  if (!asked.only_demote) return false;
  const auto& open = sees.holder(asked.resource, n)->open;
  if (open && open->action == action::demote) return true;
  const auto* p = sees.place(asked.resource, n);
  return (p != nullptr && p->role != role::promoted) || sees.forfeits_role({asked.resource, 0, n});
}

cluster::dependent_state state_of(situation& sees, const stop_question& asked, const node_name& n) {
  using enum cluster::dependent_state;
  if ((!asked.node.empty() && n != asked.node) || !has_role(sees, asked.resource, n, asked.only_demote))
    return inactive;
  if (sees.managed(asked.resource, n)) return is_leaving(sees, asked, n) ? leaving : staying;
  const auto* h = sees.holder(asked.resource, n);
  const bool runs = h != nullptr && cluster::runs_well(*h) && cluster::is_present(*cluster::member_of(sees.state(), n));
  return runs ? unmanaged : inactive;
}

} // namespace stop_wait_detail

// One stop order that applies, and the stop or demotion that it puts first.
struct situation::stop_step {
  const edge& order;
  stop_question next;
  bool is_direct = true, is_former = false, is_needed = true;
};

std::shared_ptr<const cluster::former_orders> former_orders_of(const cluster::state& s, const replacements& replaced) {
  std::vector<cluster::former_orders::handover> handovers;
  for (const auto& one : replaced.all()) {
    handovers.push_back({{}, one.to});
    for (const auto& old : one.from)
      if (cluster::standing_of(s, old.resource) == nullptr) handovers.back().from.push_back(old.resource);
  }
  const auto earlier = cluster::with_ended_orders(s.all<cluster::kept_version_key>(), s.config().value);
  return std::make_shared<const cluster::former_orders>(s.model(), earlier, handovers);
}

const cluster::former_orders& situation::former() {
  if (context_.former == nullptr) context_.former = former_orders_of(s_, replaced());
  return *context_.former;
}

// The dependent does not need this instance: it uses another one, or an alternative.
bool situation::is_dispensable(const stop_question& from, const edge& e, bool is_active) {
  if (e.choice != 0) return has_enough(e.other, e, false, {from.resource, 0, from.node});
  if (e.same_node || from.node.empty()) return false;
  auto back = e;
  back.other = from.resource;
  return std::ranges::any_of(held_on(from.resource), [&](const node_name& n) {
    if (n == from.node) return false;
    return is_active ? up(back, n) : stop_wait_detail::has_role(*this, from.resource, n, from.only_demote);
  });
}

bool situation::has_local_alternative(const stop_question& from, const edge& e) {
  return e.choice != 0 && std::ranges::any_of(known_.predecessors(e.other), [&](const edge& one) {
           return one.choice == e.choice && one.other != from.resource && up(one, from.node);
         });
}

// Calls `visit(step)` for the orders that apply, until one call returns a wait.
template <class Visit>
situation::delay situation::find_stop_order(const stop_question& from, bool is_active, Visit visit) {
  const auto* own = is_active ? holder(from.resource, from.node) : nullptr;
  const bool promoted = own != nullptr && own->role == role::promoted;
  const auto apply = [&](const config::stop_order& o, bool is_former) -> delay {
    if ((from.only_demote && o.link.first_action != action::promote) || (promoted && !o.holds_demotion)) return {};
    auto asking = from;
    // A dependent on the same node may use this instance, even if it could use another one.
    const bool dispensable = is_dispensable(from, o.link, is_active);
    if (dispensable && from.node.empty()) return {};
    if (dispensable) asking.local = true;
    if (is_former || (dispensable && has_local_alternative(from, o.link))) asking.heeds_unmanaged = false;
    const bool is_needed = !is_former && !dispensable;
    return visit(stop_step{o.link, stop_wait_detail::follow(asking, o.link), is_active, is_former, is_needed});
  };
  for (const auto& o : known_.stop_orders(from.resource))
    if (auto w = o.of_stops ? std::nullopt : apply(o, false)) return w; // going_waits() has the others
  if (!from.orders_from) return std::nullopt;
  for (const auto& o : former().stop_orders(from.resource))
    if (auto w = o.until < *from.orders_from ? std::nullopt : apply(o, true)) return w;
  return std::nullopt;
}

// The dependent at the end of this order, or one behind it, that delays the stop. The wait has no subject.
situation::delay situation::dependent_waits(const stop_step& step) {
  using cluster::stop_verdict;
  if (step.is_former && stop_wait_detail::heeds_only_direct_orders(context_.plants)) return std::nullopt;
  const auto& next = step.next;
  const auto verdict_on = [&](cluster::dependent_state is) {
    return cluster::judge_stop(step.order, {is, step.is_direct, step.is_needed, next.heeds_unmanaged});
  };
  bool looks_behind = verdict_on(cluster::dependent_state::inactive) == stop_verdict::look_behind;
  for (const auto& n : held_on(next.resource)) {
    if (!step.order.mandatory && stop_wait_detail::resists_fencing(s_, n)) continue;
    const auto is = stop_wait_detail::state_of(*this, next, n);
    if (verdict_on(is) == stop_verdict::wait)
      return wait{{}, hold::ordered_stop, next.resource, {}, {}, is == cluster::dependent_state::unmanaged};
    looks_behind = looks_behind && verdict_on(is) == stop_verdict::look_behind;
  }
  if (!looks_behind) return std::nullopt;
  if (auto node = next.local || step.is_former ? std::nullopt : may_be_found(next.resource, next.node, next.found))
    return wait{{}, hold::not_probed, next.resource, *node};
  return inactive_stop_waits(next);
}

situation::delay situation::inactive_stop_waits(const stop_question& asked) {
  if (stop_wait_detail::heeds_only_direct_orders(context_.plants)) return std::nullopt;
  const auto begin = [this](const stop_question& from, auto ask) -> std::optional<delay> {
    for (const auto& e : known_.successors(from.resource)) stops_.readers[e.other].insert(from.resource);
    find_stop_order(from, false, [&](const stop_step& step) -> delay {
      if (step.is_former) stops_.readers[step.order.other].insert(from.resource);
      if (step.order.mandatory && stop_wait_detail::active_on(*this, step.next).empty()) ask(step.next);
      return std::nullopt;
    });
    return std::nullopt;
  };
  const auto judge = [this](const stop_question& from) {
    return find_stop_order(from, false, [this](const stop_step& step) { return dependent_waits(step); });
  };
  return stops_.known.of(asked, begin, judge).value_or(std::nullopt);
}

stop_question situation::question_of(const cell& at, bool only_demote, bool stray) {
  const auto* m = cluster::member_of(s_, at.node);
  const auto* own = m != nullptr ? s_.find(cluster::holder_key{at.resource, 0, at.node, m->boot}) : nullptr;
  if (own == nullptr) return {at.resource, at.node, only_demote, stray};
  const auto from = cluster::orders_apply_from(own->value, own->version, cluster::standing_of(s_, at.resource));
  return {at.resource, at.node, only_demote, stray, own->value.found, former().next_end(from), !stray};
}

std::optional<wait> situation::stop_waits(const resource_name& r, const node_name& n, bool only_demote, bool stray) {
  const cell at{r, 0, n};
  auto from = question_of(at, only_demote, stray);
  const auto judge = [this](const stop_step& step) { return dependent_waits(step); };
  auto w = find_stop_order(from, true, judge);
  // Asked last, because is_intact() follows whole chains.
  if (w && w->for_unmanaged && (is_shot(r) || !is_intact(at))) {
    from.heeds_unmanaged = false;
    w = find_stop_order(from, true, judge);
  }
  if (!w) return stray ? std::nullopt : going_waits(at, only_demote);
  w->at = at;
  return w;
}

std::optional<resource_name> situation::indirect_dependent(const cell& at) {
  auto from = question_of(at, false, false);
  from.heeds_unmanaged = false; // a live migration does not interrupt its dependents
  const auto w = find_stop_order(from, true, [&](const stop_step& step) -> delay {
    const bool is_direct = !step.is_former && !stop_wait_detail::active_on(*this, step.next).empty();
    const auto found = is_direct ? std::nullopt : dependent_waits(step);
    return found && found->why == hold::ordered_stop ? found : std::nullopt;
  });
  return w ? std::optional(w->resource) : std::nullopt;
}

// Unlike a stop, a start waits only for a dependent whose stop can proceed: a blocked one must not delay a failover.
situation::delay situation::restart_waits(const cell& at, action first) {
  const stop_question from{.resource = at.resource, .node = at.node};
  for (const auto& e : known_.successors(at.resource)) {
    if (!supports(e) || e.first_action != first) continue;
    const auto next = stop_wait_detail::follow(from, e);
    if (!stop_wait_detail::active_on(*this, next).empty() || !inactive_stop_waits(next)) continue;
    if (has_other_support(at.resource, e, at.node)) continue;
    if (auto goes = goes_behind({e.other, 0, next.node}, at.resource)) return wait{at, hold::ordered_stop, *goes, {}};
  }
  return std::nullopt;
}

} // namespace troupe::supervisor
