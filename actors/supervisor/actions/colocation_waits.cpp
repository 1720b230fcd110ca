// A mandatory colocation implies no order, so a resource and its target usually start side by side. But the resource
// must not run for long where its target does not. So its start or promotion waits in two cases:
//   - The target is blocked, or needs a blocked resource through further colocations and orders. What blocks it is
//     never a start or promotion, so these waits cannot form a cycle.
//   - The target is a primary whose promotion has not begun. Until then another replica may still be chosen, and the
//     resource would lead clients to a replica. This does not apply if the promotion may wait for the resource.
#include "actors/cluster/addresses/address_leases.hpp"
#include "actors/cluster/fencing/storage_access.hpp"
#include "actors/cluster/guests.hpp"
#include "actors/cluster/stop_order/stop_rule.hpp"
#include "actors/supervisor/actions/situation.hpp"

#include <algorithm>

namespace troupe::supervisor {

using command::cell;
using config::action;
using config::role;

namespace colocation_detail {

role role_after(action a) {
  return a == action::promote ? role::promoted : role::started;
}

// An action that is in progress counts.
bool has_role(const situation& sees, const instance_role& at) {
  const auto* h = sees.holder(at.resource, at.node);
  if (h == nullptr) return false;
  if (at.role != role::promoted) return !std::holds_alternative<cluster::stop_failed>(h->now);
  return h->role == role::promoted && (cluster::runs_well(*h) || !sees.managed(at.resource, at.node));
}

// The assigned instance at the end of the edge that has yet to get its role; nullopt: none is missing. A colocation
// with `by` leads to another node.
std::optional<instance_role> missing_instance(const situation& sees, const edge& e, const node_name& n,
                                              bool prefers_own_node) {
  const auto wanted = role_after(e.first_action);
  const auto has_wanted_role = [&](const command::placement& p) {
    return wanted != role::promoted || p.role == wanted;
  };
  const auto* own = sees.place(e.other, n);
  const bool only_own = e.same_node || (prefers_own_node && own != nullptr && has_wanted_role(*own));
  std::optional<instance_role> first;
  for (const auto& p : sees.places(e.other)) {
    if (!has_wanted_role(p) || (only_own && p.node != n)) continue;
    if (has_role(sees, {e.other, p.node, wanted})) return std::nullopt;
    if (!first) first = instance_role{e.other, p.node, wanted};
  }
  return first;
}

} // namespace colocation_detail

// It cannot be stopped or demoted until a node is fenced or returns, or an operator acts.
bool situation::cannot_leave(const cell& asked) {
  std::set<cell> seen{asked};
  for (std::vector open{asked}; !open.empty();) {
    const auto at = std::move(open.back());
    open.pop_back();
    const auto* h = holder(at.resource, at.node);
    if (h == nullptr || std::holds_alternative<cluster::stop_failed>(h->now)) return true; // null: of an earlier boot
    if (const auto w = node_waits(at); w && w->why != hold::not_probed) return true;
    // An address is released before its silent node is lost.
    if (is_unconfirmed(at.node) || cluster::has_expired_lease(s_, at.node)) return true;
    if (h->open) continue;
    if (!managed(at.resource, at.node)) return true;
    const auto w = stop_waits(at.resource, at.node, h->role == role::promoted && stays(at.resource, at.node));
    if (!w || w->why != hold::ordered_stop) continue;
    if (w->for_unmanaged) return true;
    for (const auto& n : held_on(w->resource))
      if (!stays(w->resource, n) && seen.insert({w->resource, 0, n}).second) open.push_back({w->resource, 0, n});
  }
  return false;
}

// Its own start or promotion is blocked, whatever the resources that it needs do.
bool situation::is_obstructed(const instance_role& asked) {
  const cell at{asked.resource, 0, asked.node};
  const bool promotes = asked.role == role::promoted;
  const auto what = promotes ? action::promote : action::start;
  if (const auto w = room_waits(at, promotes)) {
    const auto is_stuck_on = [&](const node_name& n) {
      const auto* h = holder(at.resource, n);
      const bool is_in_the_way =
          h == nullptr || (promotes ? h->role == role::promoted : !stays(at.resource, n) || !place(at.resource, n));
      return is_in_the_way && cannot_leave({at.resource, 0, n});
    };
    if (w->why == hold::unclean || std::ranges::any_of(held_on(at.resource), is_stuck_on)) return true;
  }
  if (const auto* h = holder(at.resource, at.node); h && std::holds_alternative<cluster::stop_failed>(h->now))
    return true;
  for (const auto& w : {company_waits(at, what), replacement_waits(at), promotes ? std::nullopt : capacity_waits(at)}) {
    if (!w || w->why == hold::not_probed) continue;
    const cell rival{w->resource, 0, w->other.empty() ? at.node : w->other};
    if (std::ranges::count(held_on(rival.resource), rival.node) > 0 && cannot_leave(rival)) return true;
  }
  const auto pause = lost_start_waits(at, what);
  const auto& guest = known_.guest_in(at.resource);
  return (pause && pause->until) || cluster::waits_for_storage(s_, at.resource, at.node) ||
         (!promotes && !guest.empty() && !cluster::may_boot(s_, guest));
}

// Each order or colocation that could make the promotion wait is followed, whatever its kind and its roles.
bool situation::awaits_promotion(const resource_name& follower, const instance_role& target) {
  if (target.role != role::promoted) return false;
  const auto [found, is_new] = before_promotion_.try_emplace(target.resource);
  auto& seen = found->second;
  std::vector<resource_name> open;
  const auto add = [&](const resource_name& r) {
    if (seen.insert(r).second) open.push_back(r);
  };
  if (is_new) add(target.resource);
  while (!open.empty()) {
    const auto r = std::move(open.back());
    open.pop_back();
    for (const auto& e : known_.predecessors(r))
      if (brings_up(e.first_action) && brings_up(e.then_action)) add(e.other);
    for (const auto& e : known_.colocated_with(r)) add(e.other);
    if (const auto* parts = known_.in_turn(r)) std::ranges::for_each(*parts, add);
  }
  return !seen.contains(follower);
}

// Adds the instances that must get their roles before or together with this one. False: it waits for a promotion.
bool situation::add_needs(const instance_role& at, std::vector<instance_role>& to) {
  using namespace colocation_detail;
  const auto what = at.role == role::promoted ? action::promote : action::start;
  if (what == action::promote && !has_role(*this, {at.resource, at.node, role::started}))
    to.push_back({at.resource, at.node, role::started});
  for (const auto& e : known_.colocated_with(at.resource)) {
    const auto target = e.then_action == what ? missing_instance(*this, e, at.node, true) : std::nullopt;
    if (target && awaits_promotion(at.resource, *target)) return false;
    if (target) to.push_back(*target);
  }
  for (const auto& e : known_.predecessors(at.resource)) {
    if (!e.mandatory || e.choice != 0 || e.then_action != what || waits_for_going(e)) continue;
    if (const auto first = missing_instance(*this, e, at.node, false)) to.push_back(*first);
  }
  return true;
}

// The needs can form cycles, which `answers` does not allow. A search that finds nothing has cleared all that it has
// visited, and any other has an answer for the path to its find.
bool situation::is_blocked(const instance_role& asked) {
  if (const auto known = blocked_.find(asked); known != blocked_.end()) return known->second;
  std::map<instance_role, instance_role> needed_by{{asked, asked}};
  for (std::vector open{asked}; !open.empty();) {
    auto at = std::move(open.back());
    open.pop_back();
    const auto known = blocked_.find(at);
    std::vector<instance_role> needs;
    if (known != blocked_.end() ? known->second : is_obstructed(at) || !add_needs(at, needs)) {
      for (; at != asked; at = needed_by.at(at)) blocked_[at] = true;
      return blocked_[asked] = true;
    }
    for (const auto& need : needs)
      if (needed_by.try_emplace(need, at).second) open.push_back(need);
  }
  for (const auto& visited : needed_by) blocked_[visited.first] = false;
  return false;
}

std::optional<wait> situation::colocation_waits(const cell& at, action what) {
  for (const auto& e : known_.colocated_with(at.resource)) {
    const auto target =
        e.then_action == what ? colocation_detail::missing_instance(*this, e, at.node, true) : std::nullopt;
    if (!target) continue;
    if (awaits_promotion(at.resource, *target)) return wait{at, hold::predecessor, e.other, {}};
    if (is_blocked(*target))
      return wait{.at = at, .why = hold::predecessor, .resource = e.other, .other = {}, .for_blocked = true};
  }
  return std::nullopt;
}

} // namespace troupe::supervisor
