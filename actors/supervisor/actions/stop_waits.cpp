// Which dependents a stop or demotion waits for.
//
// It waits for each active dependent under a mandatory order. It waits for these only while they are leaving anyway:
//   - a dependent under an optional order, or under a former one (former_orders.hpp);
//   - a dependent behind inactive or unmanaged resources, along mandatory orders.
// So a stop never waits for an instance that nothing will stop.
#include "actors/env/plant.hpp"
#include "actors/env/plant_hooks.hpp"
#include "actors/supervisor/actions/former_orders.hpp"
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
  if (!e.same_node && !from.stray) from.node = {};
  return from;
}

bool has_role(const situation& sees, const resource_name& r, const node_name& n, bool promoted) {
  const auto* h = promoted ? sees.holder(r, n) : nullptr;
  return !promoted || (h != nullptr && h->role == role::promoted);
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

bool is_leaving(situation& sees, const stop_question& asked, const node_name& n) {
  if (!sees.stays(asked.resource, n)) return true;
  if (!asked.only_demote) return false;
  const auto* p = sees.place(asked.resource, n);
  return (p != nullptr && p->role != role::promoted) || sees.forfeits_role({asked.resource, 0, n});
}

} // namespace stop_wait_detail

const former_orders& situation::former() {
  if (context_.former == nullptr) context_.former = std::make_shared<const former_orders>(s_, known_, replaced());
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

// Calls `visit(edge, is_former)` for the orders that apply, until one call returns a wait.
template <class Visit>
situation::delay situation::find_stop_order(const stop_question& from, bool is_active, Visit visit) {
  const auto* own = is_active ? holder(from.resource, from.node) : nullptr;
  const bool promoted = own != nullptr && own->role == role::promoted;
  for (const auto& e : known_.successors(from.resource)) {
    if (!binds_both_ways(e) || (from.only_demote && e.first_action != action::promote)) continue;
    // A resource between its start and its promotion stops after the demotion.
    if (promoted && e.first_action == action::start && known_.precedes_promotion(e.other, from.resource)) continue;
    if (auto w = is_dispensable(from, e, is_active) ? std::nullopt : visit(e, false)) return w;
  }
  if (!from.orders_from) return std::nullopt;
  for (const auto& [e, holds_demotion, until] : former().successors(from.resource)) {
    if (until < *from.orders_from || (from.only_demote && e.first_action != action::promote)) continue;
    if (promoted && !holds_demotion) continue;
    if (auto w = is_dispensable(from, e, is_active) ? std::nullopt : visit(e, true)) return w;
  }
  return std::nullopt;
}

// A dependent at the end of this order, or behind it, that is leaving or may yet be found. The wait has no subject.
situation::delay situation::leaving_dependent(const stop_question& from, const edge& e, bool is_former) {
  if (is_former && stop_wait_detail::heeds_only_direct_orders(context_.plants)) return std::nullopt;
  const auto next = stop_wait_detail::follow(from, e);
  const auto nodes = stop_wait_detail::active_on(*this, next);
  if (std::ranges::any_of(nodes, [&](const node_name& n) { return stop_wait_detail::is_leaving(*this, next, n); }))
    return wait{{}, hold::ordered_stop, e.other, {}};
  if (!e.mandatory || !nodes.empty()) return std::nullopt;
  if (auto node = from.stray || is_former ? std::nullopt : may_be_found(e.other, next.node, from.found))
    return wait{{}, hold::not_probed, e.other, *node};
  return inactive_stop_waits(next);
}

situation::delay situation::inactive_stop_waits(const stop_question& asked) {
  if (stop_wait_detail::heeds_only_direct_orders(context_.plants)) return std::nullopt;
  const auto begin = [this](const stop_question& from, auto ask) -> std::optional<delay> {
    for (const auto& e : known_.successors(from.resource)) stops_.readers[e.other].insert(from.resource);
    find_stop_order(from, false, [&](const edge& e, bool is_former) -> delay {
      if (is_former) stops_.readers[e.other].insert(from.resource);
      const auto next = stop_wait_detail::follow(from, e);
      if (e.mandatory && stop_wait_detail::active_on(*this, next).empty()) ask(next);
      return std::nullopt;
    });
    return std::nullopt;
  };
  const auto judge = [this](const stop_question& from) {
    return find_stop_order(from, false, [&](const edge& e, bool is_former) -> delay {
      return e.mandatory ? leaving_dependent(from, e, is_former) : std::nullopt;
    });
  };
  return stops_.known.of(asked, begin, judge).value_or(std::nullopt);
}

stop_question situation::question_of(const cell& at, bool only_demote, bool stray) {
  const auto* m = cluster::member_of(s_, at.node);
  const auto* own = m != nullptr ? s_.find(cluster::holder_key{at.resource, 0, at.node, m->boot}) : nullptr;
  if (own == nullptr) return {at.resource, at.node, only_demote, stray};
  const auto from = cluster::orders_apply_from(own->value, own->version, cluster::standing_of(s_, at.resource));
  return {at.resource, at.node, only_demote, stray, own->value.found, former().next_end(from)};
}

std::optional<wait> situation::stop_waits(const resource_name& r, const node_name& n, bool only_demote, bool stray) {
  const cell at{r, 0, n};
  const auto from = question_of(at, only_demote, stray);
  auto w = find_stop_order(from, true, [&](const edge& e, bool is_former) -> delay {
    if (!is_former && e.mandatory && !stop_wait_detail::active_on(*this, stop_wait_detail::follow(from, e)).empty())
      return wait{{}, hold::ordered_stop, e.other, {}};
    return leaving_dependent(from, e, is_former);
  });
  if (!w) return stray ? std::nullopt : going_waits(at, only_demote);
  w->at = at;
  return w;
}

std::optional<resource_name> situation::indirect_dependent(const cell& at) {
  const auto from = question_of(at, false, false);
  const auto w = find_stop_order(from, true, [&](const edge& e, bool is_former) -> delay {
    const bool is_direct = !is_former && !stop_wait_detail::active_on(*this, stop_wait_detail::follow(from, e)).empty();
    const auto found = is_direct ? std::nullopt : leaving_dependent(from, e, is_former);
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
