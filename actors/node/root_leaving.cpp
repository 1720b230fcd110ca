// Out of the cluster in order. What runs here goes first: the node asks for a standby of its own, in the log, where
// everybody sees it and the director acts on it like on an operator's. Then NodeLeft, then the detector's goodbye.
//
// What is in maintenance, or not managed, nobody moves or stops. If nothing else is left here the node detaches, and
// ends with its services running: so a daemon is exchanged below them. Nothing is fenced for that while it lasts.
//
// When the whole cluster is shut down (rules_orders.cpp), nobody goes before everything has stopped everywhere: without a
// majority the others could stop nothing any more. Then all go at once, and the leader last, who brings their last words
// to the log. It has nobody left to bring its own.
//
// Nodes that are shut down separately at the same time also keep quorum for each other (drain.hpp).
//
// If the cluster cannot drain the node, the executor stops the resources by itself before the daemon exits.
//
// An empty node waits until it has given up its vote, if the others need that (supervisor/node_loss/departures.hpp).
//
// Rejected: a command of its own for draining. It would be a second way to say that a node should hold nothing.
#include "actors/cluster/attributes/leaving_mark.hpp"
#include "actors/cluster/holdings.hpp"
#include "actors/cluster/operations/votes.hpp"
#include "actors/cluster/addresses/pair_loss.hpp"
#include "actors/consensus/messages.hpp"
#include "actors/env/plant.hpp"
#include "actors/node/root.hpp"
#include "actors/node/root_hooks.hpp"
#include "actors/supervisor/node_loss/election.hpp"
#include "actors/watchdog/watchdog.hpp"
#include "messages/config/trust.hpp"
#include "messages/operations/text.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

namespace troupe::node {

namespace {

constexpr duration farewell = std::chrono::seconds{5}; // at most, for the last words
constexpr duration last_write_limit = std::chrono::seconds{30};
constexpr duration rejoin_limit = std::chrono::minutes{1};      // to rejoin, probe and leave after a local stop
constexpr duration local_stop_margin = std::chrono::minutes{1}; // for the executor to become ready

bool is_to_go(const root_actor* self) {
  auto& s = self->state;
  auto* m = s.seen ? cluster::member_of(s.seen->now(), s.options.name) : nullptr;
  return m && s.session == m->session && cluster::is_told_to_go(s.seen->now(), *m);
}

// The last node to go cannot detach, so each node withdraws its watchdog lease while there is still a quorum. An older
// daemon never does.
bool has_lease_to_withdraw(const root_actor* self, const node_name& node) {
  auto& s = self->state.seen->now();
  if (self->state.env->planted(plant::disarm_under_lease)) return false;
  auto& m = *cluster::member_of(s, node);
  return has(m.max_level, feature::strict_leases) && cluster::is_told_to_go(s, m) && !cluster::leased_by(s, node).empty();
}

template <class Message>
void tell_watchdog(root_actor* self, Message message) {
  if (auto guard = find_service(self, service::watchdog)) self->send(guard, message);
}

// Something has yet to stop elsewhere, or we lead and are not the last.
bool is_needed(const root_actor* self) {
  auto& s = self->state.seen->now();
  for (auto& [key, m] : s.all<cluster::member_key>()) {
    // Who is away for a planned restart neither stops nor says anything.
    if (key.node == self->state.options.name || !std::holds_alternative<cluster::joined>(m.value.here)) continue;
    if (self->state.cluster_stopped && !cluster::is_told_to_go(s, m.value)) continue; // the cluster is starting again
    if (self->state.leads || has_lease_to_withdraw(self, key.node) || has_resources_to_stop(s, key.node)) return true;
  }
  return false;
}

bool vote_is_needed(const root_actor* self) {
  auto& s = self->state.seen->now();
  if (self->state.env->planted(plant::keep_needed_vote) && s.constitution().voters.size() % 2 != 0) return false;
  return !is_to_go(self) && supervisor::shutdown_needs_election(s, self->state.options.name);
}

command::command spoken(root_actor* self, command::body what) {
  command::command c;
  c.from.why = reason::drain;
  c.from.by.node = self->state.options.name;
  c.what = std::move(what);
  return c;
}

cluster::directive_key own_standby(root_actor* self) {
  return {command::directive_kind::standby, self->state.options.name.text};
}

// Before anything is moved: who reads our standby in `status` shall read this, too.
void tell_cost(root_actor* self, const links::links_status& s) {
  auto& state = self->state;
  cluster::node_faults faults;
  for (auto& l : s.links)
    if (!l.datagrams) faults.silent.insert(l.peer);
  auto obstacle = cluster::can_spare(state.seen->now(), state.options.name, faults).obstacle;
  bool ends_quorum = obstacle && obstacle->count == obstacle->total / 2; // with fewer votes there is none to lose
  if (!ends_quorum || is_to_go(self)) return;
  bool keeps_quorum = state.seen->now().constitution().voters.size() % 2 != 0 && vote_is_needed(self);
  auto cost = operations::quorum_loss_text(*obstacle) +
              (keeps_quorum ? ", so the cluster first reduces its voters" : "");
  say(self, env::log_level::warning, cost);
  state.leaving_why = console::cut(state.leaving_why + "; " + cost, command::max_note);
}

void announce_leaving(root_actor* self, command::body what) {
  auto& state = self->state;
  if (state.standby_sent || env::now_of(self) < state.may_drain) return;
  state.standby_sent = true;
  auto answered = [self] {
    self->state.standby_sent = false;
    self->state.may_drain = env::now_of(self) + leave_again;
  };
  auto word = spoken(self, std::move(what));
  if (state.leaves_broken) word.from.why = reason::recovery;
  self->request(state.ledger, caf::infinite, cluster::submit{"node", std::move(word)})
      .then([answered](const cluster::told_outcome&) { answered(); }, [answered](const caf::error&) { answered(); });
}

// An operator's does as well; but where that is lifted, or expires, what is moved away would come back.
void drain(root_actor* self) {
  auto& state = self->state;
  command::directive d;
  d.kind = command::directive_kind::standby;
  d.subject = state.options.name.text;
  d.note = state.leaving_why;
  announce_leaving(self, std::move(d));
}

// A node that joins during a cluster shutdown would take over the resources, so the request is repeated for it.
void include_late_nodes(root_actor* self) {
  auto& state = self->state;
  auto& s = state.seen->now();
  if (state.cluster_stopped || !s.has(feature::complete_shutdowns)) return;
  if (config::is_restricted(s.config().value, state.options.name)) return;
  bool late = std::ranges::any_of(s.all<cluster::member_key>(), [&](auto& m) {
    return std::holds_alternative<cluster::joined>(m.second.value.here) && !cluster::is_told_to_go(s, m.second.value);
  });
  if (!late) return;
  auto& request = s.find(cluster::directive_key{command::directive_kind::shutdown})->value;
  announce_leaving(self, command::directive{.kind = command::directive_kind::shutdown, .note = request.note});
}

// The cluster knows our session, and that we are here.
bool session_stands(const root_actor* self) {
  auto& state = self->state;
  return state.self && cluster::is_present(*state.self) && state.self->session == state.session;
}

// It has a session, or asks for one just now, or has an earlier life's: to end now would be a loss, perhaps a fencing.
// Until the ledger has told what it knows of us nobody can say.
bool is_reckoned_with(const root_actor* self) {
  auto& state = self->state;
  if (state.session || state.join_sent || !state.configuration) return true;
  return state.self && !cluster::is_away(*state.self);
}

void say_goodbye(root_actor* self) {
  auto whom = find_service(self, service::detector);
  auto ended = [self] { exit_after_hooks(self); };
  if (!whom) return ended();
  self->request(whom, farewell, detector::leave{})
      .then([ended](const detector::departed&) { ended(); }, [ended](const caf::error&) { ended(); });
}

// The next daemon may hear no leader. It has to know what this one knew, or it stops what is in maintenance.
void write_down(root_actor* self, void (*then)(root_actor*)) {
  self->state.leaving = leaving_step::waving;
  self->request(self->state.replica, last_write_limit, consensus::write_down{})
      .then([=](consensus::written_down) { then(self); }, [=](const caf::error&) { then(self); });
}

// A node of a pair would stand in when its peer has lost contact with it, and exit with the address on its interface.
template <class Message>
void tell_stand_in(root_actor* self, Message message) {
  auto executor = find_service(self, service::executor);
  if (executor && !self->state.addresses.peer.empty()) self->send(executor, message);
}

void wave(root_actor* self) {
  tell_stand_in(self, address::stand_down{});
  tell_watchdog(self, watchdog::let_go_if_unleased{});
  write_down(self, say_goodbye);
}

// `drained`: the node leaves because it has nothing to stop. That can change before the command is committed.
void go(root_actor* self, command::body last_word, bool drained = false) {
  auto& state = self->state;
  state.leaving = leaving_step::going;
  tell_stand_in(self, address::stand_down{});
  state.rejoin_if_kept.clear();
  self->request(state.ledger, caf::infinite, cluster::submit{"node", spoken(self, std::move(last_word))})
      .then(
          [self, drained](const cluster::told_outcome& told) {
            if (self->state.waits_for_hooks) return;
            if (told.answer.refused == refusal::none && drained && self->state.seen &&
                has_resources_to_stop(self->state.seen->now(), self->state.options.name)) {
              self->state.leaving = leaving_step::draining;
              self->state.may_go = env::now_of(self) + leave_again;
              return rejoin(self, "its resources are managed again, and must stop before the shutdown");
            }
            if (told.answer.refused == refusal::none) {
              tell_watchdog(self, watchdog::let_go{}); // the command has ended the lease
              return wave(self);
            }
            say(self, env::log_level::warning,
                fmt::format("cannot leave the cluster yet: {}", plain_text(told.answer.refused)));
            self->state.leaving = leaving_step::draining; // something came here after all, or the session is another
            self->state.may_go = env::now_of(self) + leave_again;
            auto why = std::exchange(self->state.rejoin_if_kept, {});
            if (!session_stands(self)) why = "a graceful shutdown needs an active session";
            if (!why.empty()) rejoin(self, why);
          },
          [self](const caf::error&) { wave(self); });
}

} // namespace

void look_whether_gone(root_actor* self) {
  auto& state = self->state;
  if (state.leaving != leaving_step::draining || !state.seen || !state.session || !state.cost_told) return;
  auto& now = state.seen->now();
  auto& name = state.options.name;
  bool in_standby = now.has(feature::directive_claims) ? cluster::has_own_standby(now, name) : now.find(own_standby(self)) != nullptr;
  if (!in_standby) return drain(self); // so that nothing new comes here
  if (env::now_of(self) < state.may_go) return;
  bool drained = !has_resources_to_stop(now, name);
  bool waits_for_peers = !state.leave_by;
  if (is_to_go(self)) {
    include_late_nodes(self);
    if (drained) tell_watchdog(self, watchdog::withdraw_lease{});
    if (!drained || (waits_for_peers && is_needed(self)) || has_lease_to_withdraw(self, name)) return;
    if (state.leads && !is_needed(self)) return wave(self);
  } else if (!drained || vote_is_needed(self) ||
             (waits_for_peers && !state.leaves_broken && leaving_peer_needs_vote(now, name))) {
    // Below level 10 and under an operator's standby, the other nodes cannot tell otherwise that this node is shutting down.
    if (!cluster::leaves_alone(now, name))
      announce_leaving(self, command::attributes{{cluster::leaving_mark(name, state.session)}});
    return;
  }
  if (!cluster::holds_anything(now, name)) return go(self, command::node_left{name, *state.session});
  say(self, env::log_level::info,
      cluster::holds_only_what_is_left_alone(now, name)
          ? "exiting without stopping resources: they are in maintenance or unmanaged"
          : "exiting: resources from an earlier boot of this node stay blocked until it is fenced");
  auto until = std::chrono::floor<stamp::duration>(state.env->calendar.now() + planned_absence);
  go(self, command::detach{name, *state.session, until}, true);
}

void begin_leaving(root_actor* self, std::string why) {
  auto& state = self->state;
  if (state.leaving) return;
  state.leaving_why = std::move(why);
  if (!state.ledger) return end(self, caf::exit_reason::user_shutdown);
  say(self, env::log_level::info, "leaving the cluster: moving or stopping resources first");
  state.leaving = leaving_step::draining;
  tell_hooks(self, address::daemon_leaves{});
  tell_stand_in(self, address::begin_leaving{});
  state.drain = drain_deadline(env::now_of(self));
  state.leave_by.reset();
  state.stopping.reset();
  state.leaving_look = env::now_of(self);
  self->send(state.ledger, cluster::watch_state{caf::actor_cast<caf::actor>(self)});
}

void on_removal(root_actor* self, const cluster::removal_requested& removal) {
  auto& state = self->state;
  if (state.session != removal.session) return; // an old entry that is being replayed
  state.for_good = true;
  if (!std::exchange(state.is_removed, true) && state.options.on_removal) state.options.on_removal();
  begin_leaving(self, "the node is being removed");
}

void on_shutdown_request(root_actor* self, const cluster::requested_shutdown& request) {
  if (request.removes) return on_removal(self, {request.session});
  if (self->state.session != request.session) return;
  self->state.for_good = true;
  begin_leaving(self, request.user + " ran `troupe leave`");
}

// Its journal takes no more, but it still hears, and can stop what it holds: nobody need be fenced for a full disk.
void leave_without_disk(root_actor* self, const consensus::disk_failed& how) {
  auto& state = self->state;
  auto why = fmt::format("data disk {}: {}", how.full ? "is full" : "failed", how.why);
  if (!state.leaving && (!state.ledger || !state.session)) return give_up(self, why, env::log_kind::disk_failed);
  say(self, env::log_level::error, why, env::log_kind::disk_failed);
  state.leaves_broken = true;
  begin_leaving(self, std::move(why));
}

void on_state(root_actor* self, const cluster::state_is& s) {
  auto& state = self->state;
  if (!state.leaving) return;
  state.seen.emplace(*s.whole);
  if (is_to_go(self) && !any_online_node_has_resources_to_stop(state.seen->now())) state.cluster_stopped = true;
  if (state.cost_told) return look_whether_gone(self);
  auto told = [self] {
    self->state.cost_told = true;
    look_whether_gone(self);
  };
  self->request(state.links, look_for_leader, links::ask_links{})
      .then(
          [self, told](const links::links_status& l) {
            if (!self->state.cost_told) tell_cost(self, l);
            told();
          },
          [told](const caf::error&) { told(); });
}

void on_state(root_actor* self, const cluster::state_changed& s) {
  auto& state = self->state;
  if (!state.seen) return;
  state.seen->follow(*s.what);
  if (!state.cluster_stopped && is_to_go(self))
    state.cluster_stopped = !any_online_node_has_resources_to_stop(state.seen->now());
  look_whether_gone(self);
}

namespace {

// The cluster does not know that the node has left, and treats it as lost. Only a node without resources is harmless.
void exit_without_leaving(root_actor* self, const std::string& why, const std::string& outcome, bool harmless) {
  say(self, harmless ? env::log_level::info : env::log_level::warning,
      fmt::format("could not leave the cluster gracefully: {}. {}", why, outcome), env::log_kind::leave_failed);
  tell_watchdog(self, watchdog::let_go_if_unleased{});
  write_down(self, exit_after_hooks);
}

enum class obstacle : std::uint8_t { no_quorum, stalled, final };

// Called once a second for as long as the obstacle lasts.
void stop_locally(root_actor* self, obstacle what, const std::string& why) {
  auto& state = self->state;
  if (!state.leaving || state.leaving == leaving_step::waving) return;
  bool until_quorum = what == obstacle::no_quorum;
  if (!state.stopping || (state.stopping->request.until_quorum && !until_quorum)) {
    auto limit = local_stop_margin + (state.seen ? local_stop_limit(state.seen->now(), state.options.name) : duration{});
    state.stopping = local_stop{{++state.local_stops, why, until_quorum}, what == obstacle::stalled, env::now_of(self) + limit};
  }
  auto executor = find_service(self, service::executor);
  if (!executor || !state.seen) return;
  state.stopping->request.left_running = resources_left_running(state.seen->now(), state.options.name);
  self->send(executor, state.stopping->request);
}

// Resources are not stopped for a silence that the cluster tolerates.
duration quorum_patience(const root_actor* self) {
  auto& state = self->state;
  if (state.seen && cluster::has_only_pair_addresses(state.seen->now()) && state.addresses.is_apart)
    return state.seen->now().config().value.tolerate;
  if (!state.seen || !has_resources_to_stop(state.seen->now(), state.options.name)) return alone_limit;
  return std::max(alone_limit, conf::timers_of(state.seen->now().config().value).no_contact_stop);
}

// The ledger names a leader until there is another one; when it was heard, the replica knows.
void check_quorum(root_actor* self) {
  self->request(self->state.replica, alone_limit, consensus::ask_contacts{})
      .then(
          [self](const consensus::contact_list& c) {
            // If this node exits while it fences the other half, it cannot start alone after its boot.
            auto since = std::max(c.leader_heard, c.search_ended.value_or(instant{}));
            if (!c.first_fencing_round && env::now_of(self) >= since + quorum_patience(self))
              return stop_locally(self, obstacle::no_quorum, "no quorum");
            auto& stopping = self->state.stopping;
            if (stopping && stopping->request.until_quorum) stopping.reset();
          },
          [self](const caf::error&) {
            stop_locally(self, obstacle::no_quorum, "the consensus component is not responding");
          });
}

} // namespace

void on_stopped_locally(root_actor* self, const resource::stopped_locally& done) {
  auto& state = self->state;
  if (!state.leaving || state.leaving == leaving_step::waving) return;
  if (!state.stopping || state.stopping->request.number != done.number) return;
  auto stop = *std::exchange(state.stopping, std::nullopt);
  if (stop.then_rejoin) {
    state.leave_by = env::now_of(self) + rejoin_limit;
    return look_whether_gone(self);
  }
  // Otherwise the watchdog resets the machine after the daemon has exited.
  watchdog::stopped stopped;
  for (auto& what : done.stopped) stopped.instances.emplace(what.resource, what.ordinal);
  if (!done.stopped.empty()) tell_watchdog(self, std::move(stopped));
  bool all = stop.request.left_running.empty();
  auto outcome = done.failed > 0 ? fmt::format("{} resources failed to stop and may still be running.", done.failed)
                 : all           ? "No resources run on this node."
                                 : "Unmanaged resources and resources in maintenance keep running.";
  exit_without_leaving(self, stop.request.why, outcome, done.failed == 0 && all);
}

void on_leaving_time(root_actor* self) {
  auto& state = self->state;
  auto now = env::now_of(self);
  if (!state.leaving || now < state.leaving_look) return;
  state.leaving_look = now + look_for_leader;
  if (state.leaving == leaving_step::waving) return; // what it waits for has limits of its own
  if (state.stopping && now >= state.stopping->deadline)
    return exit_without_leaving(self, state.stopping->request.why, "Stopping the resources timed out.", false);
  if (state.stopping && !state.stopping->request.until_quorum) return stop_locally(self, obstacle::final, {});
  if (!is_reckoned_with(self)) { // only a fenced node can still run resources then
    if (state.self && cluster::is_lost_or_dead(*state.self))
      return stop_locally(self, obstacle::final, "the cluster considers this node fenced");
    if (std::ranges::any_of(state.addresses.addresses, [](auto& each) { return each.second.stands_in; }))
      return stop_locally(self, obstacle::final, "no quorum");
    return exit_after_hooks(self);
  }
  if (!state.session && !state.join_sent && !state.kept_out.empty())
    return stop_locally(self, obstacle::final, state.kept_out);
  if (state.seen) state.drain.observe(state.seen->now(), now);
  if (!state.stopping && now >= state.leave_by.value_or(state.drain.get()))
    return stop_locally(self, state.leave_by ? obstacle::final : obstacle::stalled, "the shutdown makes no progress");
  look_whether_gone(self);
  check_quorum(self);
}

// No timeouts, because only the next join repeats this.
void lift_own_standby(root_actor* self) {
  self->request(self->state.ledger, caf::infinite, cluster::ask_state{})
      .then(
          [self](const cluster::state_is& s) {
            if (!cluster::has_own_standby(*s.whole, self->state.options.name)) return;
            command::directive d;
            d.kind = command::directive_kind::standby;
            d.subject = self->state.options.name.text;
            d.lifted = true;
            // What comes of it is read in the state.
            self->request(self->state.ledger, caf::infinite, cluster::submit{"node", spoken(self, std::move(d))})
                .then([](const cluster::told_outcome&) {}, [](const caf::error&) {});
          },
          [](const caf::error&) {});
}

} // namespace troupe::node
