#include "actors/supervisor/director.hpp"

#include "actors/cluster/addresses/plain_pair.hpp"
#include "actors/cluster/attributes/leaving_mark.hpp"
#include "actors/cluster/fencing/device_reach.hpp"
#include "actors/cluster/holdings.hpp"
#include "actors/cluster/large.hpp"
#include "actors/env/plant.hpp"
#include "actors/supervisor/node_loss/election.hpp"
#include "actors/supervisor/node_loss/failing_nodes.hpp"
#include "actors/supervisor/placement/moves.hpp"
#include "actors/supervisor/placement/planner.hpp"
#include "actors/supervisor/placement/stop_reasons.hpp"
#include "actors/threads/offload.hpp"
#include "messages/actions.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::supervisor {

namespace {

constexpr duration contact_patience = std::chrono::seconds{10};
constexpr std::size_t max_unplaced = 4096; // changes kept for the planner; beyond them it gets the whole state anew
constexpr duration elect_again = std::chrono::seconds{1}; // after a look at candidates, or a proposal
// A UPS or a playbook shuts all nodes down within this time. The last of them must not get the only vote.
constexpr duration joint_shutdown_spread = std::chrono::seconds{5};
constexpr duration place_again = std::chrono::seconds{5}; // after place() has failed, or found no room in the log

struct send_outbox {};

const cluster::state& seen(director_actor* self) {
  return self->state.follows->now();
}

// As the ledger counts it.
stamp time_now(director_actor* self) {
  return self->state.time.at(env::now_of(self));
}

void say(director_actor* self, env::log_level level, const std::string& text) {
  self->state.env->log.write(level, "director", text);
}

// --- to the log ---

// Whatever else this message leads to goes along.
void post(director_actor* self, command::command c, reason why) {
  auto& state = self->state;
  c.from.by.node = state.set.self;
  c.from.why = why;
  if (state.outbox.empty()) self->send(self, send_outbox{});
  state.outbox.push_back(std::move(c));
}

std::uint64_t propose(director_actor* self, command::body what, reason why, std::vector<log_index> causes) {
  auto& state = self->state;
  command::command c;
  c.from.causes = std::move(causes);
  if (c.from.causes.size() > command::max_causes) c.from.causes.resize(command::max_causes);
  c.from.client = state.client;
  c.from.sequence = ++state.sequence;
  c.what = std::move(what);
  post(self, std::move(c), why);
  return state.sequence;
}

// --- where everything goes ---

instant next_placement(const director_state& state) {
  return state.places.urgent() ? state.place_at : std::max(state.place_at, state.pace.next());
}

void place(director_actor* self) {
  auto& state = self->state;
  if (state.assigned_on_its_way || !state.places.wanted(seen(self)) || env::now_of(self) < next_placement(state)) return;
  const bool nodes_probe = std::ranges::any_of(seen(self).all<cluster::inventory_key>(), [&](const auto& owed) {
    return cluster::acting_session(seen(self), owed.first.node).has_value();
  });
  state.pace.ran(env::now_of(self), seen(self).config().resources.size(), nodes_probe);
  state.places_after_gate = state.places.gate_has_opened();
  state.placing_causes = state.places.started();
  state.placed_at = std::exchange(state.placing_at, seen(self).index());
  place_now ask{{}, std::exchange(state.unplaced, {})};
  if (!std::exchange(state.planner_follows, true)) ask.whole = std::make_shared<const cluster::state>(seen(self));
  self->send(state.planner, std::move(ask));
}

void planner_forgets(director_actor* self) {
  self->state.planner_follows = false;
  self->state.unplaced.clear();
}

void keep_for_planner(director_actor* self, const cluster::delta_ptr& d) {
  auto& state = self->state;
  // What only moves the time matters too, for gates open by it; of several in a row the last.
  auto& all = state.unplaced;
  if (d->changes.empty() && !all.empty() && all.back()->changes.empty()) all.pop_back();
  if (all.size() == max_unplaced) planner_forgets(self);
  if (state.planner_follows) all.push_back(d);
}

void on_placed(director_actor* self, placed& p) {
  auto& state = self->state;
  state.places.ended();
  auto items = state.places.changes(seen(self), std::move(p.news));
  for (auto& move : moves_of(seen(self), items)) say(self, env::log_level::info, move);
  explain_moves(seen(self), items, state.placed_at);
  for (auto& each : items) // the adoption of a stand-in may reach the log first, and must not be undone
    if (cluster::fails_over_in_pair(seen(self), each.resource))
      each.replaces = {.kind = command::relies_on::what::assignment, .version = state.placing_at};
  if (!items.empty())
    state.assigned_on_its_way =
        propose(self, command::assigned{std::move(items)}, reason::placement, state.placing_causes);
}

void on_placing_failed(director_actor* self, const placing_failed& f) {
  auto& state = self->state;
  say(self, env::log_level::error, "the scheduler failed, keeping the previous placement: " + f.why);
  state.places.ended();
  planner_forgets(self);
  state.places.begin(seen(self));
  state.place_at = env::now_of(self) + place_again;
}

// --- what is due ---

caf::actor supervisor_of(director_actor* self, const resource_name& r) {
  auto& state = self->state;
  auto& found = state.supervisors[r];
  if (!found)
    found = self->spawn<caf::linked>(supervisor, state.env, state.directory, r, caf::actor_cast<caf::actor>(self));
  return found;
}

void dismiss(director_actor* self, const resource_name& r) {
  auto gone = self->state.supervisors.extract(r).mapped();
  std::erase_if(self->state.acts_on_their_way, [&](auto& each) { return each.second.resource == r; });
  self->unlink_from(gone);
  self->send_exit(gone, caf::exit_reason::user_shutdown);
}

// On our clock; what lies further back than any pause is as good as that.
constexpr stamp::duration longest_past = std::chrono::hours{1};
static_assert(longest_past > pacing::longest);
instant happened_at(director_actor* self, stamp when) {
  return env::now_of(self) - span_within(when, time_now(self), {}, longest_past);
}

bool waits_for_placement(director_actor* self) {
  const auto& state = self->state;
  if (state.places.running()) return state.places_after_gate || state.places.gate_has_opened();
  return (state.places_after_gate && state.assigned_on_its_way) ||
         (state.places.gate_has_opened() && state.places.wanted(seen(self)));
}

// False: it is too early for advice.
bool prepare_advice(director_actor* self) {
  auto& state = self->state;
  if (waits_for_placement(self)) return false;
  auto late = state.late.update(seen(self), env::now_of(self));
  if (!late) return false; // the replica's first list of contacts is on its way
  state.ready.set_time(time_now(self));
  state.ready.set_late_nodes(std::move(*late));
  state.ready.set_failing_nodes(failing_nodes(seen(self), state.set.self, state.responding, time_now(self)));
  return true;
}

void send_advice(director_actor* self, std::vector<advice> all) {
  auto& state = self->state;
  for (auto& a : all) {
    if (a.steps.empty() && !state.supervisors.contains(a.resource)) continue;
    if (a.steps.empty() && !cluster::standing_of(seen(self), a.resource) && !cluster::is_held(seen(self), a.resource)) {
      dismiss(self, a.resource);
      continue;
    }
    std::map<node_name, past_failures> past;
    for (auto& s : a.steps)
      if (auto* f = seen(self).find(cluster::failure_key{a.resource, pacing::paced_by(s)}))
        past[pacing::paced_by(s)] = {f->value.in_a_row(), happened_at(self, f->value.last)};
    self->send(supervisor_of(self, a.resource), advised{std::move(a.steps), std::move(past)});
  }
}

void advise_all(director_actor* self) {
  if (prepare_advice(self)) send_advice(self, self->state.ready.take(seen(self)));
}

void on_steps(director_actor* self, steps_due& due) {
  for (auto& s : due.steps) {
    if (auto* act = std::get_if<command::act>(&s.what); act && !config::brings_up(act->action))
      act->why = reason_of_stop(seen(self), act->at);
    auto number = propose(self, std::move(s.what), s.why, std::move(s.causes));
    self->state.acts_on_their_way[number] = s.at;
  }
}

// --- who is lost, who must be shot ---

void fence(director_actor* self) {
  auto& state = self->state;
  for (auto& c : state.fences.look(seen(self), state.set.self, env::now_of(self)))
    propose(self, std::move(c.what), c.from.why, std::move(c.from.causes));
  if (state.ready.set_stop_retries(state.fences.due_stop_retries())) advise_all(self);
}

void go_on(director_actor* self);

void on_contacts(director_actor* self, const consensus::contact_list& c) {
  auto& state = self->state;
  look l{env::now_of(self), time_now(self), c.leader_heard, c.members, c.listening_since, c.quorum_blocked,
         c.time_with_quorum};
  for (auto& v : state.losses->judge(seen(self), l)) propose(self, std::move(v.what), v.why, {});
}

// Contacts are asked for when somebody may have been silent for too long, not all the time.
void ask_contacts(director_actor* self) {
  auto& state = self->state;
  auto due = state.losses->next_look();
  if (state.contacts_asked || (due && env::now_of(self) < *due)) return;
  state.contacts_asked = true;
  self->request(state.set.replica, contact_patience, consensus::ask_contacts{})
      .then(
          [self](const consensus::contact_list& contacts) {
            self->state.contacts_asked = false;
            self->state.late.heard(seen(self), contacts.members, env::now_of(self));
            on_contacts(self, contacts);
            go_on(self);
          },
          [self](const caf::error&) { self->state.contacts_asked = false, go_on(self); });
}

// --- who should vote ---

// Its vote depends on its resources, and on the gates of the others, which open with time alone.
bool a_voter_leaves(const cluster::state& s) {
  return std::ranges::any_of(s.constitution().voters, [&](auto& v) {
    return cluster::acting_session(s, v.node) && cluster::leaves_alone(s, v.node);
  });
}

void reconsider_voters(director_actor* self) {
  auto& state = self->state;
  if (!state.follows) return;
  const auto before = std::exchange(state.should_vote, wanted_voters(seen(self), state.candidates));
  const auto& present = seen(self).constitution().voters;
  const bool shrinks = present.size() % 2 == 1 && state.should_vote.size() + 1 < present.size();
  if (shrinks && before != state.should_vote && a_voter_leaves(seen(self)))
    state.elect_at = std::max(state.elect_at, env::now_of(self) + joint_shutdown_spread);
  if (state.env->planted(env::plant::keep_single_voter) && present.size() == 1 && state.should_vote.size() == 2)
    state.should_vote = present;
  if (state.env->planted(env::plant::keep_needed_vote) && present.size() == 3) state.should_vote = present;
}

bool concerns_voters(const cluster::delta& d) {
  return std::ranges::any_of(d.changes, [](const cluster::change& c) {
    if (cluster::concerns_device_reach(c)) return true;
    if (auto* noted = std::get_if<cluster::row_change<cluster::attribute_key>>(&c))
      return noted->key.name == cluster::leaving_attribute;
    return std::holds_alternative<cluster::row_change<cluster::member_key>>(c) ||
           std::holds_alternative<cluster::row_change<cluster::attempt_key>>(c) ||
           std::holds_alternative<cluster::row_change<cluster::configuration_key>>(c) ||
           std::holds_alternative<cluster::row_change<cluster::directive_key>>(c) || // who leaves says so with one
           std::holds_alternative<cluster::row_change<cluster::charter_key>>(c);
  });
}

void elect(director_actor* self, const consensus::contact_list& c) {
  auto& state = self->state;
  auto& present = seen(self).constitution().voters;
  auto next = state.should_vote;
  following f{state.set.self, c.chosen, env::now_of(self), c.members};
  auto quiet = conf::timers_of(seen(self).config().value).silence_noted;
  if (next == present || !may_be_elected(next, present, f, quiet)) return;
  say(self, env::log_level::info, "changing the set of voters");
  bool others = !std::ranges::equal(next, present, {}, &voter::node, &voter::node);
  command::command election; // without a client: it cannot be refused, and its outcome is another leadership
  election.what = command::voters_elected{std::move(next)};
  post(self, std::move(election), others ? reason::configuration_changed : reason::node_joined);
}

bool election_due(director_actor* self) {
  return self->state.should_vote != seen(self).constitution().voters;
}

void look_for_voters(director_actor* self) {
  auto& state = self->state;
  auto now = env::now_of(self);
  auto& present = seen(self).constitution().voters;
  bool grows = present.size() == 1 && std::ranges::includes(state.should_vote, present);
  if (now < (grows ? state.grow_at : state.elect_at) || !election_due(self)) return;
  state.elect_at = state.grow_at = now + elect_again;
  self->request(state.set.replica, contact_patience, consensus::ask_contacts{})
      .then([self](const consensus::contact_list& c) { elect(self, c); },
            [](const caf::error&) {}); // repeated at elect_at
}

// --- the whole ---

void rearm(director_actor* self) {
  auto& state = self->state;
  if (!state.contacts_asked) state.alarm.set(self, state.losses->next_look());
  state.alarm.set(self, state.fences.next_deadline());
  state.alarm.set(self, state.late.next_deadline());
  if (auto end = state.ready.next_pause_end())
    state.alarm.set(self, env::now_of(self) + span_within(time_now(self), *end, stamp::duration{1}, longest_past));
  if (election_due(self)) state.alarm.set(self, state.elect_at);
  // While an Assigned is on its way its outcome is what wakes us: an alarm that is due would only ring again at once.
  bool waits = state.assigned_on_its_way && !state.env->planted(env::plant::ring_while_waiting);
  if (!waits && state.places.wanted(seen(self))) state.alarm.set(self, next_placement(state));
}

void go_on(director_actor* self) {
  if (!self->state.follows) return; // the state has not come yet
  place(self);
  advise_all(self);
  ask_contacts(self);
  fence(self);
  look_for_voters(self);
  rearm(self);
}

void begin(director_actor* self, const cluster::state_is& s) {
  auto& state = self->state;
  state.follows.emplace(*s.whole);
  state.time.saw(std::max(s.now, seen(self).now()), env::now_of(self), false);
  planner_forgets(self);
  state.ready.begin(seen(self));
  state.late.begin(seen(self));
  state.fences.begin(seen(self));
  state.places.begin(seen(self));
  reconsider_voters(self);
  state.elect_at = env::now_of(self) + elect_again; // until then it is known who follows with which journal
  state.assigned_on_its_way.reset();
  // What was on its way may be in this state or be lost: nobody waits for its outcome any more.
  for (auto& [number, cell] : std::exchange(state.acts_on_their_way, {}))
    self->send(supervisor_of(self, cell.resource), step_told{cell, refusal::stale_if});
}

void on_told(director_actor* self, const cluster::told_client& told) {
  auto& state = self->state;
  if (told.client != state.client) return;
  if (state.assigned_on_its_way == told.sequence) {
    state.assigned_on_its_way.reset();
    if (told.answer.refused == refusal::stale_if) return state.places.begin(seen(self));
  }
  auto act = state.acts_on_their_way.extract(told.sequence);
  if (!act.empty()) {
    auto& cell = act.mapped();
    self->send(supervisor_of(self, cell.resource), step_told{cell, told.answer.refused});
  } else if (told.answer.refused != refusal::none) {
    say(self, env::log_level::warning,
        fmt::format("entry {} was rejected: {}", told.answer.index.value, plain_text(told.answer.refused)));
  }
}

// The log is overloaded: what found no room is asked for again, after a while.
void on_not_proposed(director_actor* self, const cluster::not_proposed& n) {
  auto& state = self->state;
  for (auto sequence : n.sequences) {
    auto act = state.acts_on_their_way.extract(sequence);
    if (!act.empty())
      self->send(supervisor_of(self, act.mapped().resource), step_told{act.mapped(), std::nullopt});
    if (state.assigned_on_its_way != sequence) continue;
    state.assigned_on_its_way.reset();
    state.places.begin(seen(self));
    state.place_at = env::now_of(self) + place_again;
  }
}

// Only pure cores, so it can run on the worker thread.
void update_cores(director_actor* self, const cluster::delta& d) {
  auto& state = self->state;
  state.follows->follow(d);
  state.ready.note(seen(self), d);
  state.fences.note(seen(self), d);
  state.places.note(seen(self), d);
}

// After a new configuration, ready() examines every resource.
void go_on_with_large_configuration(director_actor* self) {
  place(self);
  if (!prepare_advice(self)) return go_on(self);
  const auto all = std::make_shared<std::vector<advice>>();
  threads::offload(
      self, [self, all] { *all = self->state.ready.take(seen(self)); },
      [self, all] { send_advice(self, std::move(*all)), go_on(self); });
}

void react(director_actor* self, const cluster::delta_ptr& what) {
  auto& state = self->state;
  auto& d = *what;
  state.time.saw(seen(self).now(), env::now_of(self), true);
  keep_for_planner(self, what);
  state.losses->note(seen(self), d);
  if (concerns_voters(d) || a_voter_leaves(seen(self))) reconsider_voters(self);
  for (auto& told : d.told) on_told(self, told);
  cluster::has_large_configuration(d) ? go_on_with_large_configuration(self) : go_on(self);
}

void follow(director_actor* self, const cluster::delta_ptr& what) {
  if (!self->state.follows) return;
  threads::offload_if(
      cluster::has_large_configuration(*what), self, [self, what] { update_cores(self, *what); },
      [self, what] { react(self, what); });
}

} // namespace

caf::behavior director(director_actor* self, env::environment* env, const watching::directory_ptr& directory,
                       director_settings set) {
  auto& state = self->state;
  self->publish(directory, "node/director", "director");
  state.env = env;
  state.directory = directory;
  state.losses.emplace(set.self, env->planted(env::plant::needless_fence));
  state.losses->trace_to(directory->decisions(watching::area::loss_watch));
  state.fences.plant({.ignores_conflicts = env->planted(env::plant::fence_each_other),
                      .skips_power_cycle = env->planted(env::plant::skip_power_cycle),
                      .keeps_executor = env->planted(env::plant::keep_executor),
                      .skips_drain = env->planted(env::plant::skip_test_drain)});
  state.fences.responding({});
  state.fences.enable_stop_retries();
  state.ready = readiness(planner_plants{.ignores_replacements = env->planted(env::plant::ignore_replacements),
                                         .unprobed_is_stopped = env->planted(env::plant::unprobed_is_stopped),
                                         .trusts_late_nodes = env->planted(env::plant::trust_late_nodes),
                                         .waits_for_any_dependent = env->planted(env::plant::wait_for_any_dependent),
                                         .hooks = env->plants});
  state.late = late_nodes(set.just_started);
  state.set = std::move(set);
  state.client = client_id{env->entropy.number() | 1};
  auto here = caf::actor_cast<caf::actor>(self);
  state.planner = self->spawn<caf::linked>(planner, directory, here, env->plants);
  self->send(state.set.ledger, cluster::watch_state{here});
  self->send(state.set.detector, detector::watch_opinions{here});
  self->send(state.set.replica, consensus::watch_vouched{here});
  self->send(state.set.replica, consensus::watch_candidates{here});

  return {
      [=](const cluster::state_is& s) { begin(self, s), go_on(self); },
      [=](const cluster::state_changed& c) { follow(self, c.what); },
      [=](const cluster::leader_is&) {}, // the root ends a director that does not lead any more
      [=](const detector::opinion_is& o) { self->state.losses->opinion(o.what), go_on(self); },
      [=](const detector::host_answer& h) { self->state.losses->host_answered(h.node, h.at), go_on(self); },
      [=](consensus::vouched_are& v) {
        self->state.responding = v.members;
        self->state.fences.responding(v.members);
        self->state.losses->vouched(std::move(v.members));
        go_on(self);
      },
      [=](consensus::candidates_are& c) {
        self->state.candidates = std::move(c.who);
        reconsider_voters(self);
        go_on(self);
      },
      [=](placed& p) { on_placed(self, p), go_on(self); },
      [=](const cluster::not_proposed& n) { on_not_proposed(self, n), go_on(self); },
      [=](const placing_failed& f) { on_placing_failed(self, f), go_on(self); },
      [=](steps_due& due) { on_steps(self, due); },
      [=](const advise_again& a) { self->state.ready.again(a.resource), go_on(self); },
      [=](send_outbox) {
        auto& s = self->state;
        self->send(s.set.ledger, cluster::propose_now{std::exchange(s.outbox, {})});
      },
      [=](env::wake w) {
        if (self->state.alarm.rang(w)) go_on(self);
      },
  };
}

} // namespace troupe::supervisor
