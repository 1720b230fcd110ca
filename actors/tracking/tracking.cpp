#include "actors/tracking/tracking.hpp"

#include "actors/address/messages.hpp"
#include "actors/cluster/ledger/messages.hpp"
#include "actors/env/plant_hooks.hpp"
#include "actors/fencing/messages.hpp"
#include "agents/health/check.hpp"

#include <fmt/format.h>

namespace troupe::tracking {

struct check_exited {
  due_check what;
  agents::outcome how;
  enum class stage : std::uint8_t { exited, waited, cleaned_up } at = stage::exited;
  bool left_processes = false;
};
struct neighbours_answered {
  result<agents::address::neighbour_answers> answers;
};
struct links_inspected {
  result<agents::address::survey> found;
};
struct link_event {};

namespace actor_detail {

constexpr duration children_end_within = std::chrono::seconds{1};

// For callbacks on other threads. Returns false when the actor is gone.
template <class Message>
bool notify(const caf::actor_addr& whom, Message message) {
  auto alive = caf::actor_cast<caf::actor>(whom);
  if (alive) caf::anon_send(alive, std::move(message));
  return static_cast<bool>(alive);
}

std::string slice_of(const due_check& c) {
  return fmt::format("{}{:016x}", check_slices, c.id.value);
}

// All runs use one scope. The runner refuses it while an earlier run cannot be killed, so those do not pile up.
void run_check(tracking_actor* self, const due_check& c) {
  auto& state = self->state;
  auto program = agents::health::program_for(c.check, {state.set.self.text, state.address}, state.set.variables);
  state.env->processes.run({slice_of(c), "check"}, std::move(program),
                           [here = caf::actor_cast<caf::actor_addr>(self), c](agents::outcome how) {
                             notify(here, check_exited{c, std::move(how)});
                           });
}

// A command may have left children, which are killed. If it was meant to start a service, it must not count as passed.
// Children that end by themselves get some time, but only from the second occasion on, because that delays the result.
void on_check_exit(tracking_actor* self, const check_exited& e) {
  using stage = check_exited::stage;
  auto& state = self->state;
  auto failed = agents::health::failure_in(agents::health::check_of(e.what.check), e.how);
  if (e.at == stage::exited && e.what.left_processes && !failed)
    return self->delayed_send(self, children_end_within, check_exited{e.what, e.how, stage::waited});
  if (e.at != stage::cleaned_up && !e.what.check.command.empty())
    return state.env->processes.end_slice(
        slice_of(e.what), duration{}, [here = caf::actor_cast<caf::actor_addr>(self), e](const agents::outcome& how) {
          const auto* ended = std::get_if<agents::exited>(&how);
          notify(here, check_exited{e.what, e.how, stage::cleaned_up, ended != nullptr && ended->was_occupied});
        });
  const bool left_processes = e.left_processes && !failed;
  auto cause = failed ? std::optional(failed->cause) : std::nullopt;
  if (left_processes && e.what.left_processes)
    cause = e.what.check.command.front() + " left processes running, which were killed. Start services through systemd";
  state.core.check_ended(e.what.id, cause, left_processes);
}

void ask_neighbours(tracking_actor* self, instant now) {
  auto& state = self->state;
  if (state.env->addresses == nullptr) return;
  if (std::exchange(state.around_changed, false)) {
    state.around.networks = state.core.networks();
    state.networks.follow(state.around, now);
  }
  auto questions = state.networks.start_round(now);
  if (questions.empty()) return;
  state.env->addresses->ask(std::move(questions), answer_wait,
                            [here = caf::actor_cast<caf::actor_addr>(self)](auto answers) {
                              notify(here, neighbours_answered{std::move(answers)});
                            });
}

void inspect_links(tracking_actor* self, instant now) {
  auto& state = self->state;
  auto question = state.core.start_inspection(now);
  if (!question) return;
  if (state.env->addresses == nullptr) return state.core.inspection_unsupported();
  state.env->addresses->inspect(std::move(*question),
                                [here = caf::actor_cast<caf::actor_addr>(self)](result<agents::address::survey> found) {
                                  notify(here, links_inspected{std::move(found)});
                                });
}

void on_inspected(tracking_actor* self, const links_inspected& i) {
  auto& state = self->state;
  const auto error = i.found ? std::string{} : i.found.error().text;
  if (std::exchange(state.inspection_error, error) != error && !error.empty())
    state.env->log.write(env::log_level::debug, "tracking", "cannot read the network interfaces: " + error);
  state.core.inspection_ended(i.found, env::now_of(self));
  state.around_changed = true;
}

void log_network_changes(tracking_state& state, const address::tracking_results& next) {
  std::set<std::string> before, after;
  const auto collect = [](std::set<std::string>& to, const address::tracking_results& from) {
    for (const auto& n : from.networks) {
      if (!n.other_mac.empty()) to.insert("the machine " + n.other_mac + " answers for an address of this node");
      if (!n.has_reached) continue;
      for (const auto& peer : n.silent) to.insert(peer.text + " does not answer on the network of an address");
    }
  };
  collect(before, state.reporter.logged());
  collect(after, next);
  for (const auto& text : after)
    if (!before.contains(text)) state.env->log.write(env::log_level::warning, "tracking", text);
}

void log_changes(tracking_state& state, const address::tracking_results& next) {
  log_network_changes(state, next);
  const auto& before = state.reporter.logged().conditions;
  for (const auto& each : next.conditions) {
    const auto old = std::ranges::lower_bound(before, each.id, {}, &address::condition_result::id);
    const auto old_cause = old != before.end() && old->id == each.id ? old->cause : std::string{};
    if (!each.cause.empty() && each.cause != old_cause)
      state.env->log.write(env::log_level::warning, "tracking", each.cause);
    if (each.is == address::verdict::holds && !old_cause.empty())
      state.env->log.write(env::log_level::info, "tracking", "warning cleared: " + old_cause);
  }
}

// Without quorum no report reaches the log, so the executor, the keeper and the hooks need the results directly.
void tell_results(tracking_state& state, const address::tracking_results& results) {
  address::local_results local{results.conditions};
  for (const auto& each : state.core.networks()) local.interfaces.emplace(each.link, each.interface);
  if (std::exchange(state.told, local) != local) notify(state.set.root, std::move(local));
}

// In an even split this decides which node fences first.
void tell_failed(tracking_state& state, const address::tracking_results& results) {
  std::set<address::condition_id> ids;
  for (const auto& each : results.conditions)
    if (address::has_failed(each.is)) ids.insert(each.id);
  if (std::exchange(state.failed, ids) != ids) notify(state.set.root, fencing::failed_conditions{ids});
}

void advance(tracking_actor* self);

void report(tracking_actor* self, instant now) {
  auto& state = self->state;
  auto results = state.core.results(now);
  tell_results(state, results);
  tell_failed(state, results);
  results.networks = state.networks.report();
  // The kernel would drop the report of an address that is no longer configured.
  std::erase_if(results.networks, [&](const address::neighbourhood& n) {
    return !std::ranges::binary_search(results.conditions, n.link, {}, &address::condition_result::id);
  });
  state.core.add_spells(results, now, state.env->calendar.now());
  if (state.env->plants) state.env->plants->before_track_report(results);
  auto next = state.reporter.next(std::move(results), now);
  if (!next) return;
  state.core.spells_sent(std::get<address::tracking_results>(next->what));
  log_changes(state, std::get<address::tracking_results>(next->what));
  auto c = command::from_node(state.set.self, std::move(*next));
  const auto answered = [self](std::optional<outcome> answer) {
    if (answer && answer->refused == refusal::none) self->state.core.spells_accepted();
    self->state.reporter.answered(answer, env::now_of(self));
    advance(self);
  };
  self->request(state.set.ledger, caf::infinite, cluster::submit{"tracking", std::move(c)})
      .then([answered](const cluster::told_outcome& told) { answered(told.answer); },
            [answered](const caf::error&) { answered(std::nullopt); });
}

// Before the join, the configuration may be an old one from the log, whose commands must not run. Only a node of a pair
// cannot wait for that. It tests its addresses with `pair-failover` when it has read its journal and has not joined
// soon.
void apply_configuration(tracking_actor* self, instant now) {
  auto& state = self->state;
  if (!state.configured) return;
  auto logged = state.reporter.logged();
  // A failback must not rely on the result of an earlier daemon.
  std::erase_if(logged.conditions, [&](const address::condition_result& each) {
    return std::ranges::count(state.of_pair, each.id, &cluster::address_condition::id) > 0;
  });
  if (state.reporter.has_joined()) {
    state.core.configure(*std::exchange(state.configured, std::nullopt), logged, now);
    state.has_joined = state.around_changed = true;
  } else if (!state.has_joined && !state.catches_up && !state.of_pair.empty()) {
    const auto due = state.started + state.around.tolerate / 4;
    if (now < due) return state.alarm.set(self, due);
    state.core.configure(state.of_pair, {}, now);
  }
}

void advance(tracking_actor* self) {
  auto& state = self->state;
  const auto now = env::now_of(self);
  apply_configuration(self, now);
  inspect_links(self, now);
  ask_neighbours(self, now);
  for (const auto& c : state.core.start_checks(now)) run_check(self, c);
  report(self, now);
  state.unreported.keep(self, *state.env, state.core.saved_spells(now, state.env->calendar.now()));
  state.alarm.set(self, state.core.next_deadline(now));
  state.alarm.set(self, state.reporter.next_deadline());
  state.alarm.set(self, state.networks.next_deadline());
}

void configure(tracking_state& state, const config::cluster& c) {
  auto& conditions = state.configured.emplace();
  state.of_pair.clear();
  for (const auto* r : cluster::tracked_on(c, state.set.self))
    for (auto& each : cluster::conditions_of(*r)) {
      if (!each.applies_to(state.set.self)) continue;
      if (r->pair_failover && c.nodes.size() == 2) state.of_pair.push_back(each);
      conditions.push_back(std::move(each));
    }
  state.around.tolerate = c.tolerate;
  for (const auto& n : c.nodes)
    if (n.name == state.set.self && !n.addresses.empty()) state.address = n.addresses.front().host;
}

void follow_row(tracking_state& state, const node_name& node, const address::tracking_results* results) {
  if (results != nullptr)
    state.around.peers[node] = results->networks;
  else
    state.around.peers.erase(node);
  state.around_changed = true;
}

void follow_row(tracking_state& state, const node_name& node, const address::lease_record* lease) {
  if (node != state.set.self) return;
  state.around.held.clear();
  if (lease != nullptr)
    for (const auto& held : lease->addresses) state.around.held.insert(held.ip.ip);
  state.around_changed = true;
}

void follow(tracking_state& state, const cluster::state& s) {
  state.reporter.take(s);
  state.around = {};
  configure(state, s.config().value);
  for (const auto& [key, row] : s.all<cluster::tracking_key>()) follow_row(state, key.node, &row.value);
  for (const auto& [key, row] : s.all<cluster::address_lease_key>()) follow_row(state, key.node, &row.value);
}

void follow(tracking_state& state, const cluster::delta& d) {
  using cluster::row_change;
  state.reporter.take(d);
  for (const auto& each : d.changes) {
    if (const auto* c = std::get_if<row_change<cluster::configuration_key>>(&each); c != nullptr && c->now)
      configure(state, c->now->value.value);
    if (const auto* c = std::get_if<row_change<cluster::tracking_key>>(&each))
      follow_row(state, c->key.node, c->now ? &c->now->value : nullptr);
    if (const auto* c = std::get_if<row_change<cluster::address_lease_key>>(&each))
      follow_row(state, c->key.node, c->now ? &c->now->value : nullptr);
  }
}

} // namespace actor_detail

bool is_needed(const config::cluster& c, const node_name& node, const env::environment& env) {
  return std::ranges::any_of(cluster::tracked_on(c, node), [&](const config::resource* r) {
    return env.addresses != nullptr || config::is_address(*r);
  });
}

caf::behavior tracking(tracking_actor* self, env::environment* env, const watching::directory_ptr& directory,
                       tracking_settings set) {
  using namespace actor_detail;
  self->publish(directory, "node/tracking", "tracking");
  self->state.env = env;
  self->state.started = env::now_of(self);
  self->state.reporter = result_reporter(set.self);
  self->state.networks = network_watch(set.self);
  self->state.set = std::move(set);
  self->state.unreported.read(self, *env);
  self->send(self->state.set.ledger, cluster::watch_state{caf::actor_cast<caf::actor>(self)});
  if (env->addresses != nullptr)
    env->addresses->watch([here = caf::actor_cast<caf::actor_addr>(self)] { return notify(here, link_event{}); });
  return {
      [=](const cluster::state_is& s) {
        self->state.catches_up = s.more, follow(self->state, *s.whole), advance(self);
      },
      [=](const neighbours_answered& n) {
        self->state.networks.round_ended(n.answers, env::now_of(self)), advance(self);
      },
      [=](const cluster::state_changed& s) {
        self->state.catches_up = s.more, follow(self->state, *s.what), advance(self);
      },
      [=](const cluster::leader_is&) {},
      [=](const own_session& s) {
        self->state.reporter.session_is(s.session);
        self->state.failed.reset(); // the fencing actor may be a new one
        advance(self);
      },
      [=](const env::small_file::answered& a) {
        if (const auto text = self->state.unreported.take(a))
          self->state.core.restore_spells(*text, env::now_of(self), env->calendar.now());
        advance(self);
      },
      [=](const check_exited& e) { on_check_exit(self, e), advance(self); },
      [=](const links_inspected& i) { on_inspected(self, i), advance(self); },
      [=](link_event) { self->state.core.links_changed(), advance(self); },
      [=](env::wake w) {
        if (self->state.alarm.rang(w)) advance(self);
      },
  };
}

} // namespace troupe::tracking
