// Reports: what a node says of itself, in the order in which it said it [K9]. Only a stop's good end, or a probe of this
// session, frees a holder: a monitor that finds nothing frees nothing.
#include "actors/cluster/attributes/conditions.hpp"
#include "actors/cluster/holdings.hpp"
#include "actors/cluster/readiness.hpp"
#include "actors/cluster/replication/lost_primaries.hpp"
#include "actors/cluster/rules/double_runs.hpp"
#include "actors/cluster/rules/observed_roles.hpp"
#include "actors/cluster/rules/reprobe.hpp"
#include "actors/cluster/reload.hpp"
#include "actors/cluster/rules/results.hpp"
#include "actors/cluster/rules/start_probes.hpp"
#include "actors/cluster/replication/sync_set_rules.hpp"
#include "actors/cluster/rules/rules.hpp"
#include "actors/cluster/failures/stop_retries.hpp"
#include "actors/cluster/trust/restrictions.hpp"
#include "agents/ocf/exit_codes.hpp"
#include "messages/config/node_kinds.hpp"
#include "messages/console/limits.hpp"

#include <algorithm>
#include <set>

namespace troupe::cluster::rules {

namespace {

// One report being read. Of what it has looked for, the inventory is told at its end: of thousands of resources each
// would have the rest of the list written anew.
struct reading {
  transaction& t;
  const command::report& r;
  std::set<resource_name> looked_for{};
};

const holder* find_open(const state& s, const command::report& r, const command::act_done& done) {
  auto* m = member_of(s, r.node);
  auto* found = s.find(holder_key{done.resource, done.ordinal, r.node, m->boot});
  bool open = found && found->value.open && found->value.open->id == done.act;
  return open ? &found->value : nullptr;
}

template <class Item>
void count_failure(transaction& t, const node_name& node, const Item& reported, failed_operation operation,
                   const std::string& note) {
  rules::count_failure(t, {reported.resource, node}, {operation, reported.exit_code, note, reported.call.output});
}

void count_failed_probe(transaction& t, const node_name& node, const command::probed& p) {
  count_failure(t, node, p, failed_operation::probe, "");
}

// So that nobody starts it there, whatever its agent has to say.
bool is_kept_away(const state& s, const resource_name& r, const node_name& node) {
  auto& c = s.config().value;
  auto group = std::ranges::find_if(c.groups, [&](auto& g) { return std::ranges::find(g.members, r) != g.members.end(); });
  return std::ranges::any_of(c.locations, [&](const config::location& l) {
    bool meant = l.what == r.text || (group != c.groups.end() && l.what == group->name.text);
    return meant && !l.promoted && l.weight.must_not() && is_always_of(l, node);
  });
}

// What an agent says of its node when it is asked to look: that nothing can be done with the service there. The node is
// ruled out by that, nothing else is. A look that says otherwise takes it back, if nothing but looks had said it.
void note_whether_usable(transaction& t, const command::probed& p, const node_name& node) {
  failure_key key{p.resource, node};
  if (agents::ocf::reach_of(p.exit_code) == agents::ocf::reach::node) {
    bool told = p.found == command::finding::failed; // with the holder
    if (!told && standing_of(t.now(), p.resource) && !is_kept_away(t.now(), p.resource, node))
      count_failed_probe(t, node, p);
    return;
  }
  auto* before = t.now().find(key);
  if (!before || agents::ocf::reach_of(before->value.exit_code) != agents::ocf::reach::node) return;
  auto& f = before->value;
  if (f.failed_starts == 0 && f.failed_promotes == 0 && !f.died_with_it) t.erase(key);
}

// `migrate_to` has failed, and no stop has followed it. A probe shows whether the guest is still healthy at its source.
// The target may have a part of it, which is stopped. The failure counts as a failed start there, so the placement
// avoids that node. It never bans the node: the exit code is not from there.
void keep_guest(transaction& t, const holder_key& source, const command::act_done& done) {
  constexpr auto generic = static_cast<std::int32_t>(agents::ocf::code::generic);
  const bool must_leave = leaves_alone(t.now(), source.node); // a shutdown does not wait for further attempts
  t.update(source, [&](holder& h) {
    h.open.reset();
    if (must_leave) h.now = failed{generic};
  });
  if (!must_leave) request_probes(t, source.node, {source.resource});
  const auto target = arrival_of(t.now(), source.resource);
  if (!target) return; // it was fenced
  t.update(*target, [&](holder& h) { h.now = failed{generic}; });
  if (must_leave) return;
  const auto note = "live migration from " + source.node.text + " failed" + (done.note.empty() ? "" : ": " + done.note);
  rules::count_failure(t, {source.resource, target->node},
                       {failed_operation::start, generic, console::cut(note, command::max_note), done.call.output});
}

void item(reading& in, const command::act_done& done) {
  auto& t = in.t;
  const auto& r = in.r;
  auto* open = find_open(t.now(), r, done);
  if (!open) return; // an earlier item of this report closed it
  auto action = open->open->action;
  auto then = consequence_of(t.now(), done.resource, open->definition, action);
  auto boot = member_of(t.now(), r.node)->boot;
  holder_key key{done.resource, done.ordinal, r.node, boot};
  using config::action;
  using command::act_end;
  if (end_stop_retry(t, key, done)) return;
  if (action == action::stop && done.end == act_end::not_run && done.exit_code != 0 && !arrives(*open) &&
      t.now().has(feature::kept_guests))
    return keep_guest(t, key, done);

  // What arrives may be there whatever its agent says.
  bool arriving = arrives(*open);
  auto arrival = action == action::stop ? arrival_of(t.now(), done.resource) : std::nullopt;
  if (arrival && arrival->node == r.node) arrival.reset(); // it is stopped where it was to arrive
  bool gone = (done.end == act_end::ok && action == action::stop) ||
              (done.end == act_end::not_run && action == action::start && !arriving);
  if (gone) {
    // A start that could not even begin comes so, with the reason: nothing was started, so nothing is to be stopped.
    if (done.exit_code != 0) count_failure(t, r.node, done, failed_operation::start, done.note);
    if (action == action::stop) reprobe_after_stop(t, key);
    return free_holder(t, key);
  }
  bool went_wrong = done.end == act_end::failed || done.end == act_end::stuck;
  if (went_wrong) count_failure(t, r.node, done, operation_of(action), done.note);
  bool unconfirmed = done.end == act_end::ok && needs_check_after_action(t.now(), done.resource, *open);
  if (done.end == act_end::ok && !unconfirmed) note_success(t, key, action);
  // Half of the way: nobody knows where it is, so it is to be stopped on both nodes.
  if (arrival) t.update(*arrival, [&](holder& h) { h.now = failed{done.exit_code}; });
  bool lost_on_the_way =
      (arrival && done.end == act_end::failed) || (arriving && done.end == act_end::not_run && done.exit_code != 0);
  t.update(key, [&](holder& h) {
    h.open.reset();
    if (h.debug && done.end == act_end::ok && is_to_run(t.now(), done.resource)) h.debug = false;
    if (lost_on_the_way)
      h.now = failed{done.exit_code};
    else if (done.end == act_end::stuck || (done.end == act_end::failed && action == action::stop))
      h.now = stop_failed{done.exit_code, done.end == act_end::stuck,
                          action == action::stop ? then : config::consequence::usual};
    else if (done.end == act_end::failed)
      h.now = failed{done.exit_code, action == action::demote};
    else if (done.end == act_end::ok && action == action::start)
      h.now = running{};
    else if (auto* up = std::get_if<running>(&h.now); up && up->to_demote && done.end == act_end::ok)
      h.now = running{}; // its monitors will tell whether that has helped
    bool started = (done.end == act_end::ok && action == action::demote) ||
                   (done.end == act_end::not_run && action == action::promote);
    if (started) h.role = config::role::started;
    if (auto* up = std::get_if<running>(&h.now); up && action == action::demote && done.end == act_end::ok)
      up->unready.reset();
  });
  if (unconfirmed)
    return begin_check_wait(t, key, action == action::start ? command::check_after::start : command::check_after::promote);
  if (done.end == act_end::ok && action == action::promote) forget_outdated_scores(t, done.resource);
  if (done.end == act_end::failed && action != action::stop) answer_failure(t, key, then, done.exit_code);
}

// Nobody had asked: the node looks now and then for what it does not hold. That only ever adds a holder.
void note_unasked(transaction& t, const command::probed& p, const node_name& node) {
  bool runs = p.found == command::finding::started || p.found == command::finding::promoted;
  auto* configured = standing_of(t.now(), p.resource);
  holder_key key{p.resource, p.ordinal, node, member_of(t.now(), node)->boot};
  if (!runs || !configured || t.now().find(key)) return;
  if (config::is_witness(t.now().config().value, node) || !may_report_stray(t.now(), node, p)) return;
  auto role = p.found == command::finding::promoted ? config::role::promoted : config::role::started;
  t.put(key, {running{}, role, std::nullopt, configured->defined_at, true});
  begin_check_wait(t, key, command::check_after::discovery);
  note_double_run(t, key);
  answer_twice(t, p.resource);
}

// It ran, and has ended while nobody looked; and no round is open that will tell its peers of that anyway.
bool ends_untold(const state& s, const holder_key& key, const holder& h) {
  if (std::holds_alternative<starting>(h.now)) return false;
  auto* round = s.find(notices_key{key.resource});
  return !round || round->value.operation != config::action::stop ||
         std::ranges::count(round->value.what.stopping, key.node, &command::placement::node) == 0;
}

// `on-fail = "block"` lasts until a cleanup, whether or not anything is left of the instance.
bool is_blocked(const state& s, const holder_key& key, const holder& h) {
  auto* stuck = std::get_if<stop_failed>(&h.now);
  return stuck && stuck->instead == config::consequence::block && s.find(failure_key{key.resource, key.node});
}

// A probe shows whether an instance is present. What an action, a monitor or a check has shown stays true.
std::optional<phase> phase_kept_by_probe(const holder& before, const command::probed& p) {
  if (before.doubtful) return std::nullopt;
  if (std::holds_alternative<failed>(before.now) || std::holds_alternative<stop_failed>(before.now)) return before.now;
  auto* up = std::get_if<running>(&before.now);
  if (!up || p.found == command::finding::failed) return std::nullopt;
  auto kept = *up;
  if (p.found != command::finding::promoted) {
    if (kept.to_demote) kept = running{};
    if (unconfirmed_action(before) == config::action::promote) kept.unready.reset();
  }
  return kept;
}

void item(reading& in, const command::probed& p) {
  auto& [t, r, looked_for] = in;
  if (!not_inventoried(t.now(), p.resource, r.node)) return note_unasked(t, p, r.node);
  if (!looked_for.insert(p.resource).second) return; // answered already
  auto boot = member_of(t.now(), r.node)->boot;
  holder_key key{p.resource, p.ordinal, r.node, boot};
  auto* before = t.now().find(key);
  auto* configured = standing_of(t.now(), p.resource);
  if (p.found == command::finding::not_held && before && arrives(before->value) && is_held_elsewhere(t.now(), key)) {
    // It is still on its way: that it is not here yet says nothing.
  } else if (p.found == command::finding::not_held && before && is_blocked(t.now(), key, before->value)) {
    return;
  } else if (p.found == command::finding::not_held) {
    if (before && ends_untold(t.now(), key, before->value)) note_untold(t, p.resource, r.node);
    note_lost_primary(t, key);
    free_holder(t, key);
  } else if (before || configured) {
    auto defined_at = before ? before->value.definition : configured->defined_at;
    auto role = p.found == command::finding::promoted ? config::role::promoted : config::role::started;
    // A failed instance may still be promoted: it was, as far as anybody knows.
    if (p.found == command::finding::failed && before) role = before->value.role;
    if (p.exit_code == command::exit_failed_promoted) role = config::role::promoted;
    phase now = p.found == command::finding::failed ? phase{failed{p.exit_code}} : phase{running{}};
    bool found = !before || before->value.found;
    bool doubtful = p.found == command::finding::failed && (!before || before->value.doubtful);
    auto kept = before ? phase_kept_by_probe(before->value, p) : std::nullopt;
    auto after = before && !before->value.found ? command::check_after::start : command::check_after::discovery;
    t.put(key, {kept.value_or(now), role, std::nullopt, defined_at, found, doubtful, before && before->value.debug,
                before ? before->value.retired : std::nullopt});
    if (kept && !std::holds_alternative<running>(*kept)) return; // the failure record stays too
    if (!kept) begin_check_wait(t, key, after);
    if (p.found == command::finding::failed) count_failed_probe(t, r.node, p);
    if (!before) {
      reconsider_place(t, key);
      note_double_run(t, key);
      answer_twice(t, p.resource);
    }
  }
  note_whether_usable(t, p, r.node);
}

void close(reading& in) {
  if (in.looked_for.empty()) return;
  auto pending = in.t.now().find(inventory_key{in.r.node})->value.pending;
  std::erase_if(pending, [&](auto& each) { return in.looked_for.contains(each); });
  put_inventory(in.t, in.r.node, member_of(in.t.now(), in.r.node)->boot, std::move(pending));
}

void item(reading& in, const command::monitored& m) {
  auto& [t, r, _] = in;
  auto boot = member_of(t.now(), r.node)->boot;
  holder_key key{m.resource, m.ordinal, r.node, boot};
  auto* found = t.now().find(key);
  if (!found || !std::holds_alternative<running>(found->value.now)) return; // overtaken by an act
  if (observe_role(t, key, m)) return drop_replaced_primaries(t, m.resource);
  bool failed = !m.healthy && !in_watched_maintenance(t.now(), m.resource, r.node);
  if (m.healthy && check_wait_of(found->value)) return; // only the check ends the wait
  bool wrong_role = m.exit_code == command::exit_running_promoted || m.exit_code == command::exit_failed_promoted;
  if (failed && unconfirmed_action(found->value) && !wrong_role)
    return fail_unconfirmed_action(t, key, {{}, m.exit_code, m.note, m.call.output});
  if (failed) count_failure(t, r.node, m, failed_operation::monitor, m.note);
  // Found promoted where it should not be: nobody else is promoted until that is undone [K2].
  auto* configured = standing_of(t.now(), m.resource);
  bool promoted = configured && configured->may.promoted_max > 0 && !m.healthy && wrong_role;
  t.update(key, [&](holder& h) {
    h.now = running{m.healthy, m.healthy ? 0 : m.exit_code};
    if (promoted) h.role = config::role::promoted;
  });
  if (failed) answer_failure(t, key, reported_policy(t.now(), key, m.on_fail), m.exit_code);
  drop_replaced_primaries(t, m.resource);
}

void item(reading& in, command::reloaded done) {
  auto& [t, r, _] = in;
  holder_key key{done.resource, done.ordinal, r.node, member_of(t.now(), r.node)->boot};
  auto* found = t.now().find(key);
  auto* configured = standing_of(t.now(), done.resource);
  if (!found || !configured || !awaits_reload(*configured, found->value)) return;
  // Overtaken by an action. The node reloads again afterwards, if the instance still runs.
  if (found->value.open || !std::holds_alternative<running>(found->value.now)) return;
  if (done.ok) {
    if (done.definition != configured->defined_at) return;
    set_definition(t, key, done.definition);
    return begin_check_wait(t, key, command::check_after::reload);
  }
  // "Not implemented" and similar codes must not ban the node. The restart shows whether the resource can run there.
  done.exit_code = static_cast<std::int32_t>(agents::ocf::code::generic);
  count_failure(t, r.node, done, failed_operation::reload, done.note);
  t.update(key, [&](holder& h) { h.now = failed{done.exit_code}; });
}

void item(reading& in, const command::checked& c) {
  holder_key key{c.resource, c.ordinal, in.r.node, member_of(in.t.now(), in.r.node)->boot};
  if (auto failure = apply_check_result(in.t, key, c)) item(in, *failure);
}

void item(reading& in, const replication::report& r) {
  apply_replication_report(in.t, in.r.node, r);
}

void item(reading& in, const command::notified& n) {
  notices_key key{n.resource};
  auto* open = in.t.now().find(key);
  if (!open || open->value.id != n.round || open->value.stage != n.stage) return; // it went on without this node
  note_notification(in.t, open->value, in.r.node, n);
  in.t.update(key, [&](notices& now) { now.asked.erase(in.r.node); });
}

} // namespace

refusal check(const state& s, const provenance& from, const command::report& r) {
  auto* m = member_of(s, r.node);
  if (!m) return refusal::unknown_node;
  if (from.by.node != r.node) return refusal::not_its_own;
  if (m->session != r.session) return refusal::stale_session;
  if (!is_present(*m)) return refusal::not_joined;
  if (r.number != m->reports + 1) return refusal::out_of_order;
  if (r.items.size() > command::max_report_items) return refusal::too_large;
  for (auto& i : r.items)
    if (auto* done = std::get_if<command::act_done>(&i); done && !find_open(s, r, *done)) return refusal::act_closed;
  return refusal::none;
}

void effect(transaction& t, const provenance&, const command::report& r) {
  t.update(member_key{r.node}, [&](member& m) {
    m.reports = r.number;
    if (r.host) m.host = *r.host;
  });
  auto boot = member_of(t.now(), r.node)->boot;
  reading in{t, r};
  for (auto& i : r.items)
    std::visit(
        [&](auto& one) {
          item(in, one);
          note_recovery(t, {one.resource, one.ordinal, r.node, boot});
        },
        i);
  close(in);
}

} // namespace troupe::cluster::rules
