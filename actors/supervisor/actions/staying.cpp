// Decides whether an instance keeps running, from its own state and that of its dependencies.
#include "actors/cluster/attributes/conditions.hpp"
#include "actors/cluster/failures/restart_pauses.hpp"
#include "actors/cluster/readiness.hpp"
#include "actors/cluster/requests/restarts.hpp"
#include "actors/cluster/stop_order/stop_rule.hpp"
#include "actors/supervisor/actions/situation.hpp"

#include <algorithm>
#include <array>

namespace troupe::supervisor {

using command::cell;
using config::action;
using config::role;

bool situation::stays(const resource_name& r, const node_name& n) {
  return keeps({r, n, role::started});
}

bool situation::keeps(const instance_role& asked) {
  auto begin = [this](const instance_role& at, auto ask) -> std::optional<bool> {
    if (at.role != role::promoted) return begin_staying({at.resource, 0, at.node}, ask);
    ask_for_support({at.resource, 0, at.node}, action::promote, ask);
    return std::nullopt;
  };
  auto judge = [this](const instance_role& at) {
    return !lost_support(at.resource, at.node, at.role == role::promoted ? action::promote : action::start);
  };
  return stays_.of(asked, begin, judge).value_or(true); // a circle must not hold anybody up
}

template <class Ask>
void situation::ask_for_support(const cell& at, action then, Ask ask) {
  for (auto& e : known_.predecessors(at.resource)) {
    if (!supports(e, then) || waits_for_going(e)) continue;
    auto ask_on = [&](const node_name& n) {
      ask({e.other, n, role::started});
      auto* h = e.first_action == action::promote ? holder(e.other, n) : nullptr;
      if (h && h->role == role::promoted) ask({e.other, n, role::promoted});
    };
    if (e.same_node)
      ask_on(at.node);
    else
      for (auto& each : held_on(e.other)) ask_on(each);
  }
}

// The start with new parameters waits for these probes. The instance serves with its old ones until they have answered.
static bool awaits_start_probes(const cluster::state& s, const cell& at) {
  return std::ranges::any_of(s.all<cluster::inventory_key>(), [&](const auto& row) {
    const auto& node = row.first.node;
    return node != at.node && cluster::acting_session(s, node) && cluster::not_inventoried(s, at.resource, node);
  });
}

template <class Ask>
std::optional<bool> situation::begin_staying(const cell& at, Ask ask) {
  auto& [r, ordinal, n] = at;
  auto* h = holder(r, n);
  auto* m = cluster::member_of(s_, n);
  if (!h || !m) return false;
  auto* up = std::get_if<cluster::running>(&h->now);
  if (!cluster::is_present(*m) || !up || (!up->healthy && !up->to_demote)) return false;
  // Who is being demoted stays, if nothing below speaks against it.
  if (h->open && h->open->action == action::stop) return false;
  if (!managed(r, n)) return true; // nobody touches it
  if (is_shot(r) || cluster::restart_due(s_, r, n)) return false;
  if (!place(r, n)) return undecided(r);
  if (alias_on(r, n) == alias::of_removed) return false;
  if (outdated(r, *h) && !awaits_start_probes(s_, at)) return false;
  if (h->found && cluster::is_stray(s_, {r, 0, n, m->boot})) return false;
  ask_for_support(at, action::start, ask);
  return std::nullopt;
}

const edge* situation::lost_support(const resource_name& r, const node_name& n, action then) {
  for (auto& e : known_.predecessors(r))
    if (supports(e, then) && !(e.choice != 0 ? has_enough(r, e, false) : keeps_up(e, n)) &&
        !support_is_unknown(e, {r, 0, n}))
      return &e;
  return nullptr;
}

// Another site may get the ticket, so nothing may delay this stop or demotion.
static bool lacks_ticket(const cluster::state& s, const resource_name& r, bool is_promoted) {
  const auto missed = cluster::missed_tickets(s);
  return std::ranges::any_of(std::array{r.text, cluster::group_of(s, r)}, [&](const std::string& name) {
    return missed.contains({name, false}) || (is_promoted && missed.contains({name, true}));
  });
}

bool situation::is_intact(const cell& asked) {
  const auto is_promoted = [this](const resource_name& r, const node_name& n) {
    return holder(r, n)->role == role::promoted;
  };
  const auto counts = [&](const edge& e, const cell& at) {
    return binds_both_ways(e) && e.mandatory && (e.then_action == action::start || is_promoted(at.resource, at.node));
  };
  const auto nodes_of = [this](const edge& e, const cell& at) {
    return e.same_node ? std::vector{at.node} : held_on(e.other);
  };
  const auto begin = [&](const cell& at, auto ask) -> std::optional<bool> {
    const auto* h = holder(at.resource, at.node);
    if (!h || !cluster::runs_well(*h) || !cluster::is_present(*cluster::member_of(s_, at.node))) return false;
    if (managed(at.resource, at.node) && lacks_ticket(s_, at.resource, h->role == role::promoted)) return false;
    for (auto& e : known_.predecessors(at.resource))
      for (auto& n : counts(e, at) ? nodes_of(e, at) : std::vector<node_name>{}) ask({e.other, 0, n});
    return std::nullopt;
  };
  const auto judge = [&](const cell& at) {
    std::map<std::uint32_t, std::int64_t> lacking; // by choice
    for (auto& e : known_.predecessors(at.resource)) {
      if (!counts(e, at)) continue;
      const auto found = std::ranges::count_if(nodes_of(e, at), [&](const node_name& n) {
        return is_intact({e.other, 0, n}) && (e.first_action == action::start || is_promoted(e.other, n));
      });
      if (e.choice == 0 && found == 0) return false;
      if (e.choice != 0) lacking.try_emplace(e.choice, e.at_least).first->second -= found;
    }
    return std::ranges::none_of(lacking, [](auto& each) { return each.second > 0; });
  };
  return intact_.of(asked, begin, judge).value_or(true);
}

bool situation::forfeits_role(const cell& at) {
  auto& h = *holder(at.resource, at.node);
  if (std::get<cluster::running>(h.now).to_demote) return true;
  return h.role == role::promoted && !keeps({at.resource, at.node, role::promoted});
}

bool situation::up(const edge& e, const node_name& n) {
  auto* h = holder(e.other, n);
  if (!h || !stays(e.other, n)) return false;
  auto unconfirmed = cluster::unconfirmed_action(*h);
  if (unconfirmed == action::start || unconfirmed == e.first_action) return false;
  if (e.first_action != action::promote) return true;
  // Who is to be demoted keeps nobody up: they go first, and it waits for them.
  if (h->role != role::promoted || h->open || std::get<cluster::running>(h->now).to_demote) return false;
  if (!managed(e.other, n)) return true;
  auto* p = place(e.other, n);
  return (!p || p->role == role::promoted) && keeps({e.other, n, role::promoted});
}

bool situation::surely_up(const edge& e, const node_name& n) {
  if (!up(e, n)) return false;
  // While an instance is checked again, its dependents keep running but none starts.
  auto* check = cluster::check_wait_of(*holder(e.other, n));
  if (check && !cluster::action_of(check->after)) return false;
  return !cluster::not_inventoried(s_, e.other, n) && !is_unconfirmed(n) && alias_on(e.other, n) == alias::none;
}

bool situation::is_unconfirmed(const node_name& n) const {
  if (context_.plants.trusts_late_nodes) return false;
  auto* m = cluster::member_of(s_, n);
  return context_.late.contains(n) || (m && std::holds_alternative<cluster::under_suspicion>(m->here));
}

bool situation::keeps_up(const edge& e, const node_name& n) {
  if (waits_for_going(e)) return true;
  if (e.same_node) return up(e, n);
  auto on = held_on(e.other);
  return std::any_of(on.begin(), on.end(), [&](auto& each) { return up(e, each); });
}

// The instance needs another one on its own node, directly or through others, which is not assigned there in that role.
static bool lacks_local_support(const situation& sees, const edge& needed, const node_name& n) {
  std::set<std::pair<resource_name, action>> seen;
  for (std::vector open{&needed}; !open.empty();) {
    const auto& at = *open.back();
    open.pop_back();
    if (sees.undecided(at.other) || !sees.managed(at.other, n)) continue;
    const auto* p = sees.place(at.other, n);
    if (!p || (at.first_action == action::promote && p->role != role::promoted)) return true;
    for (auto& e : sees.known().predecessors(at.other)) {
      bool is_ahead = e.then_action == action::start ? !sees.holder(at.other, n) : e.then_action == at.first_action;
      if (is_ahead && e.mandatory && e.same_node && !waits_for_going(e) && seen.emplace(e.other, e.first_action).second)
        open.push_back(&e);
    }
  }
  return false;
}

// One instance is up, and so is each other one that can come up and has not failed.
bool situation::comes_up(const edge& e, const node_name& n) {
  if (waits_for_going(e)) return !going_down(e);
  if (e.same_node) return surely_up(e, n);
  if (std::ranges::none_of(held_on(e.other), [&](auto& each) { return surely_up(e, each); })) return false;
  return std::ranges::all_of(places(e.other), [&](const command::placement& p) {
    if (e.first_action == action::promote && p.role != role::promoted) return true;
    return surely_up(e, p.node) || failures(e.other, p.node) > 0 || !cluster::acting_session(s_, p.node) ||
           is_unconfirmed(p.node) || lacks_local_support(*this, e, p.node);
  });
}

bool situation::has_enough(const resource_name& then, const edge& e, bool surely, const cell& but) {
  std::uint32_t count = 0;
  for (auto& one : known_.predecessors(then)) {
    if (one.choice != e.choice) continue;
    for (auto& n : held_on(one.other))
      if (cell{one.other, 0, n} != but && (surely ? surely_up(one, n) : up(one, n)) && ++count == e.at_least)
        return true;
  }
  return false;
}

bool situation::going_down(const edge& e) {
  for (auto& n : held_on(e.other)) {
    auto* h = holder(e.other, n);
    if (!h || !managed(e.other, n)) continue;
    if (e.first_action == action::stop && !stays(e.other, n)) return true;
    auto* p = place(e.other, n);
    bool wanted = p && p->role == role::promoted;
    if (e.first_action == action::demote && h->role == role::promoted && !(wanted && stays(e.other, n))) return true;
  }
  return false;
}

// For optional orders: it is starting, or will as soon as anybody gets round to it.
bool situation::on_its_way(const edge& e, const node_name& n) {
  if (waits_for_going(e)) return going_down(e);
  for (auto& p : places(e.other)) {
    if (!concerns(e, p, n)) continue;
    auto* h = holder(e.other, p.node);
    if (h && (h->open || (cluster::unconfirmed_action(*h) && stays(e.other, p.node)))) return true;
    if (untried(e.other, p.node) && !start_waits(e.other, p.node)) return true;
  }
  return false;
}

bool situation::concerns(const edge& e, const command::placement& p, const node_name& n) const {
  return (!e.same_node || p.node == n) && managed(e.other, p.node);
}

// No start has failed there, and none has to wait for a pause.
bool situation::untried(const resource_name& r, const node_name& n) const {
  if (holder(r, n)) return false;
  const auto* past = s_.find(cluster::failure_key{r, n});
  return !past || (past->value.failed_starts == 0 && cluster::restart_pause(past->value.in_a_row()) == duration{});
}

} // namespace troupe::supervisor
