#include "actors/supervisor/actions/situation.hpp"

#include "actors/cluster/addresses/address_leases.hpp"
#include "actors/cluster/calendars.hpp"
#include "actors/cluster/fencing/fence_tests.hpp"
#include "actors/cluster/guests.hpp"
#include "actors/cluster/readiness.hpp"
#include "actors/cluster/reload.hpp"
#include "actors/cluster/replication/fallen_scores.hpp"
#include "actors/cluster/requests/restarts.hpp"
#include "actors/cluster/fencing/storage_access.hpp"
#include "actors/env/plant_hooks.hpp"
#include "messages/config/model.hpp"

#include <algorithm>

namespace troupe::supervisor {

using cluster::holder_key;
using command::cell;
using config::action;
using config::role;

situation::situation(const cluster::state& s, planning_context context)
  : s_(s)
  , known_((context.model ? *context.model : s.model()).action_order())
  , context_(std::move(context)) {}

const command::placement* situation::place(const resource_name& r, const node_name& n) const {
  auto* found = s_.find(cluster::assignment_key{r});
  if (!found || !cluster::standing_of(s_, r)) return nullptr;
  for (auto& p : found->value.places)
    if (p.node == n) return &p;
  return nullptr;
}

const std::vector<command::placement>& situation::places(const resource_name& r) const {
  static const std::vector<command::placement> nowhere;
  auto* found = s_.find(cluster::assignment_key{r});
  return found ? found->value.places : nowhere;
}

const cluster::holder* situation::holder(const resource_name& r, const node_name& n) const {
  auto* m = cluster::member_of(s_, n);
  auto* found = m ? s_.find(holder_key{r, 0, n, m->boot}) : nullptr;
  return found ? &found->value : nullptr;
}

std::vector<node_name> situation::held_on(const resource_name& r) const {
  std::vector<node_name> out;
  cluster::for_each_holder_of(s_, r, [&](const holder_key& key, const cluster::holder&) {
    if (out.empty() || out.back() != key.node) out.push_back(key.node);
  });
  return out;
}

bool situation::managed(const resource_name& r, const node_name& n) const {
  return !cluster::left_alone(s_, r, n, s_.model().group_of(r));
}

bool situation::undecided(const resource_name& r) const {
  return cluster::standing_of(s_, r) && !s_.find(cluster::assignment_key{r});
}

bool situation::outdated(const resource_name& r, const cluster::holder& h) const {
  auto* configured = cluster::standing_of(s_, r);
  if (!configured || configured->defined_at == h.definition || cluster::awaits_reload(*configured, h)) return false;
  auto* then = s_.find(cluster::definition_key{r, h.definition});
  auto* now = s_.find(cluster::definition_key{r, configured->defined_at});
  return then && now && !config::is_same_service(then->value, now->value);
}

std::uint32_t situation::failures(const resource_name& r, const node_name& n) const {
  auto* found = s_.find(cluster::failure_key{r, n});
  return found ? found->value.count : 0;
}

// --- what an act waits for ---

// A late node may have rebooted. Its join would then count a start or promotion as one that crashed the machine.
std::optional<wait> situation::target_node_waits(const cell& at) const {
  if (auto w = node_waits(at)) return w;
  if (context_.late.contains(at.node)) return wait{at, hold::not_joined, {}, at.node};
  return std::nullopt;
}

std::optional<wait> situation::node_waits(const cell& at, bool stray) const {
  auto* m = cluster::member_of(s_, at.node);
  if (!m || cluster::is_lost_or_dead(*m)) return wait{at, hold::unclean, {}, at.node};
  if (!std::holds_alternative<cluster::joined>(m->here)) return wait{at, hold::not_joined, {}, at.node};
  if (context_.failing.contains(at.node)) return wait{at, hold::not_joined, {}, at.node};
  auto* shot = s_.find(cluster::attempt_key{at.node});
  bool open = shot && shot->value.ended == cluster::attempt::end::open;
  const bool has_gate = !cluster::has_test_gate(s_, at.node);
  if (has_gate && open) return wait{at, hold::gated, {}, at.node};
  if (has_gate && s_.now() < m->acts_from && !stray)
    return wait{at, hold::gated, {}, at.node, cluster::date_of(s_, m->acts_from)};
  if (cluster::not_inventoried(s_, at.resource, at.node)) return wait{at, hold::not_probed, {}, at.node};
  return std::nullopt;
}

std::optional<wait> situation::lease_waits(const cell& at) const {
  if (!cluster::has_expired_lease(s_, at.node) || !cluster::is_address(s_, at.resource)) return std::nullopt;
  return wait{at, hold::lease_expired, {}, at.node};
}

static std::optional<wait> storage_waits(const cluster::state& s, const cell& at) {
  if (!cluster::waits_for_storage(s, at.resource, at.node)) return std::nullopt;
  return wait{at, hold::not_let_in, {}, at.node};
}

static std::optional<wait> launch_waits(const cluster::state& s, const cell& at) {
  if (cluster::member_of(s, at.node)->host.launch_error.empty()) return std::nullopt;
  return wait{at, hold::launch_fault, {}, at.node};
}

// It may have been promoted by hand, also on a node whose daemon is not running.
static std::optional<wait> unprobed_replica(const cluster::state& s, const cell& at) {
  std::optional<wait> because;
  cluster::for_each_holder_of(s, at.resource, [&](const holder_key& key, const cluster::holder&) {
    if (because || !cluster::not_inventoried(s, at.resource, key.node)) return;
    bool is_lost = std::holds_alternative<cluster::lost>(cluster::member_of(s, key.node)->here);
    because = wait{at, is_lost ? hold::unclean : hold::not_probed, {}, key.node};
  });
  return because;
}

std::optional<wait> situation::room_waits(const cell& at, bool promoted) const {
  auto* configured = cluster::standing_of(s_, at.resource);
  if (!configured) return std::nullopt;
  auto all = cluster::may_be_active(s_, at.resource);
  auto room = promoted ? all.promoted < configured->may.promoted_max : all.active < configured->may.max;
  if (room) return promoted ? unprobed_replica(s_, at) : std::nullopt;
  std::optional<wait> because;
  cluster::for_each_holder_of(s_, at.resource, [&](const holder_key& key, const cluster::holder& h) {
    if (because || key.node == at.node || (promoted && h.role != role::promoted)) return;
    auto* there = cluster::member_of(s_, key.node);
    bool present = there && key.boot == there->boot && !std::holds_alternative<cluster::lost>(there->here);
    because = wait{at, present ? hold::active_elsewhere : hold::unclean, {}, key.node};
  });
  for (auto& [key, found] : s_.all<cluster::inventory_key>()) {
    if (because) break;
    if (key.node == at.node || !cluster::not_inventoried(s_, at.resource, key.node)) continue;
    auto* m = cluster::member_of(s_, key.node);
    bool will_tell = m && std::holds_alternative<cluster::joined>(m->here);
    because = wait{at, will_tell ? hold::not_probed : hold::unclean, {}, key.node};
  }
  return because ? because : wait{at, hold::active_elsewhere, {}, at.node};
}

std::optional<wait> situation::order_waits(const cell& at, action then) {
  for (auto& e : known_.predecessors(at.resource)) {
    if (e.then_action != then) continue;
    bool held = e.choice != 0 ? !has_enough(at.resource, e, true)
                : e.mandatory ? !comes_up(e, at.node)
                              : on_its_way(e, at.node);
    if (held) return wait{at, hold::predecessor, e.other, {}};
  }
  return std::nullopt;
}

// A dependent, direct or not, whose stop can proceed now. The search passes blocked and inactive instances. A cell
// without a node stands for all instances.
std::optional<resource_name> situation::goes_behind(const cell& stuck, const resource_name& starting) {
  std::set<cell> seen{stuck};
  for (std::vector open{stuck}; !open.empty();) {
    auto at = std::move(open.back());
    open.pop_back();
    for (auto& e : known_.successors(at.resource)) {
      if (!supports(e) || waits_for_going(e)) continue;
      cell next{e.other, 0, e.same_node ? at.node : node_name{}};
      auto nodes = held_on(e.other);
      std::erase_if(nodes, [&](const node_name& on) { return !next.node.empty() && on != next.node; });
      if (nodes.empty() && seen.insert(next).second) open.push_back(next);
      for (auto& on : nodes) {
        if (stays(e.other, on) || !seen.insert({e.other, 0, on}).second) continue;
        if (goes_now(e.other, on) && !lease_waits({starting, 0, on})) return e.other;
        open.push_back({e.other, 0, on});
      }
    }
  }
  return std::nullopt;
}

// The dependent at the end of `to` has what this edge requires from instances that are already up.
bool situation::has_other_support(const resource_name& first, const edge& to, const node_name& on) {
  if (context_.plants.waits_for_any_dependent) return false;
  auto back = to;
  back.other = first;
  return to.choice != 0 ? has_enough(to.other, back, false) : keeps_up(back, on);
}

std::optional<wait> situation::bereft_waits(const cell& at, action first, bool only_placed) {
  for (auto& e : known_.successors(at.resource)) {
    if (!supports(e) || e.first_action != first) continue;
    for (auto& on : held_on(e.other)) {
      auto* h = holder(e.other, on);
      if (!h || (e.same_node && on != at.node) || !managed(e.other, on) || stays(e.other, on)) continue;
      if (has_other_support(at.resource, e, on)) continue;
      if (only_placed && !place(e.other, on)) continue;
      // A node whose lease has expired is probably dead, and may stay joined until restart-grace has passed.
      bool can_stop = !std::holds_alternative<cluster::stop_failed>(h->now) && !node_waits({e.other, 0, on}) &&
                      !lease_waits({at.resource, 0, on});
      if (auto goes = can_stop ? e.other : goes_behind({e.other, 0, on}, at.resource))
        return wait{at, hold::ordered_stop, *goes, {}};
    }
  }
  return std::nullopt;
}

std::optional<wait> situation::start_waits(const resource_name& r, const node_name& n) {
  auto begin = [this](const cell& at, auto ask) { return begin_starting(at, ask); };
  auto judge = [this](const cell& at) {
    auto w = order_waits(at, action::start);
    if (!w) w = colocation_waits(at, action::start);
    return w ? w : restart_waits(at, action::start);
  };
  auto known = starts_.of({r, 0, n}, begin, judge);
  return known ? *known : wait{{r, 0, n}, hold::predecessor, r, {}}; // so that nobody waits for a circle
}

std::optional<wait> situation::arrival_waits(const resource_name& r, const node_name& n) {
  cell at{r, 0, n};
  if (auto w = target_node_waits(at)) return w;
  if (auto w = lease_waits(at)) return w;
  if (auto w = storage_waits(s_, at)) return w;
  if (auto w = launch_waits(s_, at)) return w;
  if (auto w = company_waits(at, action::start)) return w;
  if (auto w = capacity_waits(at)) return w;
  if (auto w = order_waits(at, action::start)) return w;
  return colocation_waits(at, action::start);
}

// Its going begins now, with its own stop or that of one that must stop before it, and does not need `to` stopped.
bool situation::goes_before(cell at, const resource_name& to) {
  std::set<resource_name> seen{to};
  while (!goes_now(at.resource, at.node)) {
    auto* h = holder(at.resource, at.node);
    if (!h || stays(at.resource, at.node) || !managed(at.resource, at.node) || node_waits(at)) return false;
    if (h->open) return true; // a start, which ends first
    auto w = stop_waits(at.resource, at.node, false);
    if (!w || w->why != hold::ordered_stop || !seen.insert(w->resource).second) return false;
    auto nodes = held_on(w->resource);
    auto goes = std::ranges::find_if(nodes, [&](auto& n) { return !stays(w->resource, n); });
    if (goes == nodes.end()) return false;
    at = {w->resource, 0, *goes};
  }
  return true;
}

bool situation::makes_way(const resource_name& r, const node_name& n, const resource_name& to) {
  return !place(r, n) && goes_before({r, 0, n}, to);
}

// It stays, and is being demoted, or could be at once.
bool situation::steps_down(const resource_name& r, const node_name& n) {
  auto* h = holder(r, n);
  auto* p = place(r, n);
  if (!h || h->role != role::promoted || !p || p->role == role::promoted || !stays(r, n)) return false;
  return managed(r, n) && !node_waits({r, 0, n}) && (h->open || !stop_waits(r, n, true));
}

bool situation::passes_soon(const wait& first) {
  std::set<resource_name> seen;
  std::vector<wait> open{first};
  while (!open.empty()) {
    auto w = std::move(open.back());
    open.pop_back();
    if (w.why == hold::not_probed || (w.why == hold::positions && !w.other.empty())) return true;
    bool in_the_way = w.why == hold::kept_apart || w.why == hold::no_room;
    if (in_the_way && makes_way(w.resource, w.other.empty() ? w.at.node : w.other, first.at.resource)) return true;
    if (w.why == hold::active_elsewhere && makes_way(w.at.resource, w.other, first.at.resource)) return true;
    if (w.why == hold::kept_apart && steps_down(w.resource, w.other.empty() ? w.at.node : w.other)) return true;
    if (w.why == hold::active_elsewhere && steps_down(w.at.resource, w.other)) return true;
    if (w.why != hold::predecessor || !seen.insert(w.resource).second) continue;
    for (auto& p : places(w.resource)) {
      auto* h = holder(w.resource, p.node);
      if (!cluster::acting_session(s_, p.node) || !managed(w.resource, p.node)) continue;
      if (h && failures(w.resource, p.node) == 0 && goes_before({w.resource, 0, p.node}, first.at.resource))
        return true; // it starts anew
      if (h && h->open) {
        bool up = h->open->action == action::start || h->open->action == action::promote;
        if (up && !h->open->withdrawn) return true;
        continue;
      }
      if (h && cluster::unconfirmed_action(*h) && stays(w.resource, p.node)) return true;
      if (h && is_migrating(w.resource)) return true;
      bool rises = h && p.role == role::promoted && h->role != role::promoted && stays(w.resource, p.node);
      if ((h && !rises) || failures(w.resource, p.node) > 0) continue;
      auto next = rises ? promote_waits(w.resource, p.node) : start_waits(w.resource, p.node);
      if (!next) return true;
      open.push_back(*next);
    }
  }
  return false;
}

template <class Ask>
std::optional<situation::delay> situation::begin_starting(const cell& at, Ask ask) {
  if (auto w = target_node_waits(at)) return w;
  if (auto w = lease_waits(at)) return w;
  if (auto w = room_waits(at, false)) return w;
  if (auto w = lost_start_waits(at, action::start)) return w;
  if (const auto* hooks = context_.plants.hooks)
    if (auto w = hooks->delay_start(s_, at)) return w;
  if (auto w = replacement_waits(at)) return w;
  if (auto w = storage_waits(s_, at)) return w;
  if (auto w = launch_waits(s_, at)) return w;
  if (auto w = company_waits(at, action::start)) return w;
  if (auto w = capacity_waits(at)) return w;
  if (auto& guest = known_.guest_in(at.resource); !guest.empty() && !cluster::may_boot(s_, guest))
    return wait{at, hold::guest_alive, {}, guest};
  if (auto w = bereft_waits(at, action::start)) return w;
  for (auto& e : known_.predecessors(at.resource)) {
    if (e.mandatory || e.then_action != action::start || waits_for_going(e)) continue;
    for (auto& p : places(e.other))
      if (concerns(e, p, at.node) && untried(e.other, p.node)) ask({e.other, 0, p.node});
  }
  return std::nullopt;
}

std::optional<wait> situation::promote_waits(const resource_name& r, const node_name& n) {
  cell at{r, 0, n};
  if (auto w = target_node_waits(at)) return w;
  if (auto w = storage_waits(s_, at)) return w;
  if (auto w = launch_waits(s_, at)) return w;
  if (auto* h = holder(r, n); h && cluster::unconfirmed_action(*h)) return wait{at, hold::health_check, {}, {}};
  if (cluster::is_lagging(s_, r, n)) return wait{at, hold::lagging, {}, {}}; // until it is placed again
  if (auto w = room_waits(at, true)) return w;
  if (auto w = position_waits(at, action::promote)) return w;
  if (auto w = company_waits(at, action::promote)) return w;
  if (auto w = lost_start_waits(at, action::promote)) return w;
  if (const auto* hooks = context_.plants.hooks)
    if (auto w = hooks->delay_promotion(s_, at)) return w;
  if (auto w = replacement_waits(at)) return w;
  if (auto w = bereft_waits(at, action::promote)) return w;
  if (auto w = later_one_waits(at)) return w;
  if (auto w = order_waits(at, action::promote)) return w;
  if (auto w = colocation_waits(at, action::promote)) return w;
  return restart_waits(at, action::promote);
}

// Orders whose second one is a stop or a demotion. They say in which order things happen that are due anyway. A start
// or promotion is waited for if it comes soon, and needs no stop of this kind for that: so no two wait for each other.
std::optional<wait> situation::going_waits(const cell& at, bool only_demote) {
  auto* h = holder(at.resource, at.node);
  for (auto& e : known_.before_going(at.resource)) {
    if (e.then_action == action::stop ? only_demote : !h || h->role != role::promoted) continue;
    if (waits_for_going(e)) {
      if (going_down(e)) return wait{at, hold::ordered_stop, e.other, {}};
      continue;
    }
    wait w{at, hold::predecessor, e.other, {}};
    if (std::exchange(asks_what_comes_, true)) return w;
    bool soon = passes_soon(w);
    asks_what_comes_ = false;
    if (soon) return w;
  }
  return std::nullopt;
}

} // namespace troupe::supervisor
