// Acts: [K1] no instance starts beyond its max, [K2] none is promoted beyond its, [K3] one open act per instance and
// node, which no deadline frees, [K4] only for a joined session, past the gate [K7], of what was inventoried there, [K5] only
// while everything its planner relied on still holds, [K10] no instance is promoted that may lack a confirmed commit.
#include "actors/cluster/addresses/address_leases.hpp"
#include "actors/cluster/attributes/conditions.hpp"
#include "actors/cluster/replication/fallen_scores.hpp"
#include "actors/cluster/replication/lost_primaries.hpp"
#include "actors/cluster/requests/evacuation.hpp"
#include "actors/cluster/guests.hpp"
#include "actors/cluster/holdings.hpp"
#include "actors/cluster/failures/lost_starts.hpp"
#include "actors/cluster/operations/switchover_rules.hpp"
#include "actors/cluster/replication/positions.hpp"
#include "actors/cluster/rules/rules.hpp"
#include "actors/cluster/failures/stop_retries.hpp"
#include "actors/cluster/fencing/fence_tests.hpp"
#include "actors/cluster/fencing/storage_access.hpp"

#include <algorithm>

namespace troupe::cluster::rules {

namespace {

// The holder of this cell on the node's present boot, or nullptr.
const holder* present_holder(const state& s, const command::cell& at) {
  auto* m = member_of(s, at.node);
  auto* found = m ? s.find(holder_key{at.resource, at.ordinal, at.node, m->boot}) : nullptr;
  return found ? &found->value : nullptr;
}

// An instance too many that the cluster did not start is stopped at once. A late shot does no harm then: the cluster has
// given this node nothing, and whatever is left of the instance dies with it. A demotion is the first half of a stop.
bool ends_stray(const state& s, const command::act& c, const member& m) {
  bool down = c.action == config::action::stop || c.action == config::action::demote;
  return down && is_stray(s, {c.at.resource, c.at.ordinal, c.at.node, m.boot});
}

// Nor does a late power-off harm the retry of a failed stop. Failing devices would otherwise keep the gate closed.
bool retries_stop(const state& s, const command::act& c, const member& m) {
  return c.action == config::action::stop && is_retryable_stop(s, {c.at.resource, c.at.ordinal, c.at.node, m.boot});
}

refusal check_target(const state& s, const command::act& c) {
  auto* m = member_of(s, c.at.node);
  if (!m) return refusal::unknown_node;
  if (!std::holds_alternative<joined>(m->here)) return refusal::not_joined;
  if (m->session != c.session) return refusal::stale_session;
  auto* attempt = s.find(attempt_key{c.at.node});
  const bool has_gate = !has_test_gate(s, c.at.node);
  if (has_gate && attempt && attempt->value.ended == attempt::end::open)
    return retries_stop(s, c, *m) ? refusal::stale_if : refusal::gated; // the leader plans both, so they can cross
  if (has_gate && s.now() < m->acts_from && !ends_stray(s, c, *m) && !retries_stop(s, c, *m)) return refusal::gated;
  return not_inventoried(s, c.at.resource, c.at.node) ? refusal::not_inventoried : refusal::none;
}

// Nobody looks for it there, so nobody would know that it runs.
bool has_no_room_for(const state& s, const resource_name& resource, const node_name& node) {
  return config::is_witness(s.config().value, node) || config::never_on(s.config().value, node).contains(resource);
}

refusal check_start(const state& s, const command::act& c, const holder* here) {
  auto* configured = standing_of(s, c.at.resource);
  if (!configured) return refusal::unknown_resource;
  if (here && arrives(*here)) // it has left the other node: only then there is one
    return may_be_active(s, c.at.resource).active == 1 ? refusal::none : refusal::would_run_twice;
  if (here) return refusal::wrong_phase;
  if (awaits_evacuation(s, c.at.node)) return refusal::stale_if; // placed before the node was fenced
  if (is_address(s, c.at.resource) && has_expired_lease(s, c.at.node)) return refusal::stale_if;
  if (has_no_room_for(s, c.at.resource, c.at.node)) return refusal::would_run_twice;
  if (auto* guest = config::guest_in(s.config().value, c.at.resource); guest && !may_boot(s, *guest))
    return refusal::would_run_twice;
  auto& may = configured->may;
  if (may_be_active_on(s, c.at.resource, c.at.node).active >= may.node_max) return refusal::would_run_twice;
  if (may_be_active(s, c.at.resource).active >= may.max) return refusal::would_run_twice;
  return refusal::none;
}

refusal check_promote(const state& s, const command::act& c, const holder* here) {
  auto* configured = standing_of(s, c.at.resource);
  if (!configured) return refusal::unknown_resource;
  if (!here) return refusal::not_held;
  if (!std::holds_alternative<running>(here->now) || here->role == config::role::promoted) return refusal::wrong_phase;
  if (switchover_forbids_promotion(s, c.at)) return refusal::stale_if;
  if (auto* set = sync_set_of(s, c.at.resource); set && !is_complete(s, *set, c.at.node)) return refusal::stale_if;
  if (pending_announcement(s, c.at.resource) || is_lagging(s, c.at.resource, c.at.node)) return refusal::stale_if;
  auto& may = configured->may;
  if (may_be_active_on(s, c.at.resource, c.at.node).promoted >= may.promoted_node_max)
    return refusal::would_promote_twice;
  if (may_be_active(s, c.at.resource).promoted >= may.promoted_max) return refusal::would_promote_twice;
  return refusal::none;
}

// The stop on its source hands it over. A good stop on its target would free the place, and it would land there after that.
bool may_be_on_its_way(const state& s, const command::cell& target) {
  return any_holder_of(s, target.resource, [&](const holder_key& key, const holder& h) {
    return key.node != target.node && h.open;
  });
}

// Two nodes hold it from then on, whatever becomes of it: so there is room for no third.
refusal check_stop(const state& s, const command::act& c, const holder* here) {
  if (!here) return refusal::not_held;
  if (arrives(*here) && may_be_on_its_way(s, c.at)) return refusal::stale_if;
  auto& to = c.migrate_to;
  if (!to) return refusal::none;
  auto* m = member_of(s, *to);
  if (!can_migrate(s, {c.at.resource, 0, c.at.node, member_of(s, c.at.node)->boot})) return refusal::wrong_phase;
  if (!m || !std::holds_alternative<joined>(m->here) || has_no_room_for(s, c.at.resource, *to))
    return refusal::not_joined;
  if (waits_for_storage(s, c.at.resource, *to)) return refusal::gated;
  auto* attempt = s.find(attempt_key{*to});
  if (s.now() < m->acts_from || (attempt && attempt->value.ended == attempt::end::open)) return refusal::gated;
  return may_be_active(s, c.at.resource).active == 1 ? refusal::none : refusal::would_run_twice;
}

// An act may be long on its way: its leader was deposed, and the next one proposes it again. Who has said "maintenance"
// meanwhile, or "not managed", may be at work already.
bool is_overtaken_by_maintenance(const state& s, const command::act& c) {
  auto group = s.all<directive_key>().empty() ? std::string{} : group_of(s, c.at.resource);
  auto& to = c.migrate_to;
  return left_alone(s, c.at.resource, c.at.node, group) || (to && left_alone(s, c.at.resource, *to, group));
}

// No assignment stands behind an operator's start, so a ticket is checked here.
refusal check_debug(const state& s, const provenance& from, const command::act& c) {
  if (!from.by.user) return refusal::not_its_own;
  if (c.action != config::action::start || present_holder(s, c.at)) return refusal::wrong_phase;
  return missing_ticket(s, c.at.resource).empty() ? refusal::none : refusal::would_run_twice;
}

refusal check_demote(const holder* here) {
  if (!here) return refusal::not_held;
  bool up = std::holds_alternative<running>(here->now) || std::holds_alternative<failed>(here->now);
  return up && here->role == config::role::promoted ? refusal::none : refusal::wrong_phase;
}

} // namespace

refusal check(const state& s, const provenance& from, const command::act& c) {
  bool debug = c.debug != command::debug_mode::none;
  if (auto bad = debug ? check_debug(s, from, c) : refusal::none; bad != refusal::none) return bad;
  if (c.ifs.size() > command::max_ifs) return refusal::too_large;
  if (c.migrate_to && (c.action != config::action::stop || *c.migrate_to == c.at.node)) return refusal::wrong_phase;
  const bool is_stale = std::ranges::any_of(c.ifs, [&](const auto& r) { return version_of(s, r) != r.version; });
  if (auto bad = check_target(s, c); bad != refusal::none) // new probes can overtake a planned start
    return bad == refusal::not_inventoried && is_stale && s.has(feature::start_probes) ? refusal::stale_if : bad;
  auto* here = present_holder(s, c.at);
  if (here && here->open) return refusal::act_open;
  // Before the safety rules, so that a plan overtaken by events is told from a wrong one.
  if (is_stale) return refusal::stale_if;
  if (!debug && is_overtaken_by_maintenance(s, c)) return refusal::stale_if;
  bool up = c.action == config::action::start || c.action == config::action::promote;
  if (up && waits_for_storage(s, c.at.resource, c.at.node)) return refusal::gated;
  if (up && !debug && !(here && arrives(*here)) && suspect_in_progress(s, c.at, c.action)) return refusal::stale_if;
  switch (c.action) {
  case config::action::start: return check_start(s, c, here);
  case config::action::promote: return check_promote(s, c, here);
  case config::action::demote: return check_demote(here);
  case config::action::stop: return check_stop(s, c, here);
  }
  return refusal::wrong_phase;
}

void effect(transaction& t, const provenance&, const command::act& c) {
  auto boot = member_of(t.now(), c.at.node)->boot;
  holder_key key{c.at.resource, c.at.ordinal, c.at.node, boot};
  open_act open{t.at(), c.action, false, t.now().now()};
  open.debug = c.debug;
  if (c.action == config::action::start) {
    auto* before = t.now().find(key);
    bool lands = before && arrives(before->value);
    // A migrated instance still runs with the parameters of its start. A reload or a restart follows if they have changed.
    auto defined_at = lands ? before->value.definition : standing_of(t.now(), c.at.resource)->defined_at;
    bool debug = c.debug != command::debug_mode::none;
    t.put(key, {starting{lands}, config::role::started, open, defined_at, false, false, debug});
    return;
  }
  if (auto& to = c.migrate_to)
    t.put(holder_key{c.at.resource, 0, *to, member_of(t.now(), *to)->boot},
          {starting{true}, config::role::started, std::nullopt, t.now().find(key)->value.definition});
  t.update(key, [&](holder& h) {
    h.open = open;
    if (c.action == config::action::promote) h.role = config::role::promoted; // it may be, from now on
  });
}

refusal check(const state& s, const provenance&, const command::withdraw& c) {
  auto* here = present_holder(s, c.at);
  return here && here->open && here->open->id == c.act ? refusal::none : refusal::act_closed;
}

void effect(transaction& t, const provenance&, const command::withdraw& c) {
  auto boot = member_of(t.now(), c.at.node)->boot;
  t.update(holder_key{c.at.resource, c.at.ordinal, c.at.node, boot}, [](holder& h) { h.open->withdrawn = true; });
}

} // namespace troupe::cluster::rules
