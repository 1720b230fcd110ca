#include "actors/address/keeper.hpp"

#include "actors/links/messages.hpp"
#include "messages/embedded/codec.hpp"

namespace troupe::address {

namespace keeper_detail {

constexpr const char* no_host = "this daemon cannot manage addresses";
constexpr duration restoration_log_pause = std::chrono::minutes{1};

void say(keeper_actor* self, env::log_level level, const std::string& text) {
  self->state.env->log.write(level, "addresses", text);
}

void submit(keeper_actor* self, const char* lane, report_body what, std::function<void(const outcome*)> then) {
  auto& state = self->state;
  const auto why = std::holds_alternative<lease_lapsed>(what) ? reason::deadline_due : reason::result;
  auto c =
      command::from_node(state.set.self, command::address_report{state.set.self, state.session, std::move(what)}, why);
  self->request(state.set.ledger, caf::infinite, cluster::submit{lane, std::move(c)})
      .then([self, then](const cluster::told_outcome& told) { then(&told.answer), settle(self); },
            [self, then](const caf::error&) { then(nullptr), settle(self); });
}

void post(keeper_actor* self, const node_name& to, const lease_message& message) {
  auto& set = self->state.set;
  if (to == set.self) return self->send(self, links::delivered{to, {}, embedded::encode(message)});
  self->send(set.links,
             links::post{to, transport::route::datagram, transport::message_kind::lease, embedded::encode(message)});
}

struct carry_out {
  keeper_actor* self;
  agents::address::host* host;

  template <class Call>
  void change(Call run) const {
    if (host == nullptr) return self->send(self, host_answered{failure(no_host)});
    run(env::reply_as<host_answered>(self));
  }
  void operator()(const start_timer& c) const {
    self->state.pair.core->timer_starts();
    change([&](auto done) { host->start_timer(c.length, std::move(done)); });
  }
  void operator()(const set_gates& c) const {
    change([&](auto done) { host->set_gates(c.all, c.places, c.swap_timers, std::move(done)); });
  }
  void operator()(const add_address& c) const {
    change([&](auto done) { host->add(c.address, std::move(done)); });
  }
  void operator()(const remove_address& c) const {
    change([&](auto done) { host->remove(c.address, std::move(done)); });
  }
  void operator()(const inspect& c) const {
    if (host == nullptr) return self->send(self, host_inspected{failure(no_host)});
    host->inspect(c.what, env::reply_as<host_inspected>(self));
  }
  void operator()(const open_gates& c) const {
    if (host != nullptr) host->set_gates(c.all, c.places, false, [](const result<void>&) {});
  }
  void operator()(const announce& c) const {
    if (host != nullptr) host->announce(c.address);
  }
  void operator()(const call_result& r) const { self->state.calls.extract(r.id).mapped()(r.how); }
  void operator()(const requests& r) const {
    for (const auto& voter : r.to) post(self, voter, r.what);
  }
  void operator()(const lease_confirmed& c) const {
    submit(self, "address-lease", c, [actor = self](const outcome* answer) {
      actor->state.holds->confirmation_ended(answer != nullptr && answer->refused == refusal::none, env::now_of(actor));
    });
  }
};

void log_changes(keeper_actor* self, instant now) {
  auto& state = self->state;
  const auto& error = state.holds->firewall_error();
  if (error != state.logged_error && !error.empty()) say(self, env::log_level::warning, error);
  state.logged_error = error;
  const bool starved = state.holds->is_starved(now);
  if (starved && !state.logged_starvation)
    say(self, env::log_level::warning, "addresses are not served: the voters do not renew the lease of this node");
  state.logged_starvation = starved;
  if (const auto until = state.holds->lease_runs_until(); until && state.set.owner)
    if (const bool ran_out = *until <= now; std::exchange(state.told_starvation, ran_out) != ran_out)
      self->send(state.set.owner, lease_starved{ran_out ? until : std::nullopt});
  const auto restored = state.holds->take_restored();
  if (restored.empty() || now < state.logs_restoration_from) return;
  state.logs_restoration_from = now + restoration_log_pause;
  say(self, env::log_level::warning,
      restored.front() + " had left its interface, and was added again. Check whether a network manager removes it");
}

void settle(keeper_actor* self) {
  auto& state = self->state;
  const auto now = env::now_of(self);
  for (const auto& vote : state.grants->due(now))
    submit(self, "address-votes", vote, [self, vote](const outcome* answer) {
      if (answer != nullptr) return self->state.grants->decided(vote, answer->index);
      self->state.grants->not_submitted(vote, env::now_of(self));
    });
  give_orders(self, now);
  save_gaps(self, now);
  for (const auto& each : state.holds->next(now)) std::visit(carry_out{self, state.env->addresses}, each);
  log_changes(self, now);
  auto deadline = state.holds->next_deadline();
  keep_earlier(deadline, state.grants->next_deadline());
  keep_earlier(deadline, state.pair.core->next_deadline());
  state.alarm.move(self, deadline);
}

void follow(keeper_actor* self, bool leases_changed) {
  auto& state = self->state;
  const bool begins = !state.follows && state.session.value != 0 && state.applied.value >= state.session.value;
  state.follows = state.follows || begins;
  update_view(self);
  if (!state.follows) return settle(self);
  if (leases_changed || begins) {
    const auto now = env::now_of(self);
    const auto own = state.leases.find(state.set.self);
    state.grants->follow(state.leases, state.applied, now);
    state.holds->follow(own != state.leases.end() ? &own->second : nullptr, state.own_version, state.applied, now);
  } else {
    state.grants->advance(state.applied);
    state.holds->advance(state.applied);
  }
  settle(self);
}

void take(keeper_state& state, const node_name& node, const cluster::entry<lease_record>* lease) {
  if (node == state.set.self) state.own_version = lease != nullptr ? lease->version : log_index{};
  if (lease != nullptr)
    state.leases[node] = lease->value;
  else
    state.leases.erase(node);
}

// Neighbours may have learned another holder while this node could not be reached.
void follow_neighbours(keeper_actor* self, const tracking_results& own) {
  std::set<node_name> silent;
  for (const auto& network : own.networks) silent.insert(network.silent.begin(), network.silent.end());
  const auto before = std::exchange(self->state.silent_peers, silent);
  if (!std::ranges::includes(silent, before)) self->state.holds->peer_returned(env::now_of(self));
}

void on_state(keeper_actor* self, const cluster::state& s) {
  auto& state = self->state;
  state.applied = s.index();
  state.leases.clear();
  state.own_version = {};
  if (s.find(cluster::member_key{state.set.self}) == nullptr) state.holds->give_up_addresses();
  for (const auto& [key, lease] : s.all<cluster::address_lease_key>()) take(state, key.node, &lease);
  follow(self, true);
}

void on_delta(keeper_actor* self, const cluster::delta& d) {
  auto& state = self->state;
  state.applied = d.at;
  bool leases_changed = false;
  for (const auto& change : d.changes) {
    if (const auto* c = std::get_if<cluster::row_change<cluster::address_lease_key>>(&change)) {
      take(state, c->key.node, c->now ? &*c->now : nullptr);
      leases_changed = true;
    }
    if (const auto* t = std::get_if<cluster::row_change<cluster::tracking_key>>(&change);
        t != nullptr && t->now && t->key.node == state.set.self)
      follow_neighbours(self, t->now->value);
    const auto* m = std::get_if<cluster::row_change<cluster::member_key>>(&change);
    // The removal of this node ends its lease record too, perhaps in the same delta as the expiry.
    if (m != nullptr && !m->now && m->key.node == state.set.self) state.holds->give_up_addresses();
    const bool has_joined = m != nullptr && m->now && m->now->value.session.value == m->now->version.value;
    if (has_joined) state.holds->peer_returned(env::now_of(self));
  }
  follow(self, leases_changed);
}

void on_message(keeper_actor* self, const links::delivered& d) {
  auto& state = self->state;
  const auto message = embedded::decode<lease_message>(d.payload);
  if (!message) return;
  const auto now = env::now_of(self);
  if (const auto* claims = std::get_if<pair_claims>(&*message)) {
    if (d.from == state.pair.core->view().peer) state.pair.core->receive(*claims, now);
  } else if (!state.follows)
    return;
  else if (const auto* request = std::get_if<lease_request>(&*message))
    post(self, d.from, state.grants->answer(d.from, *request, now));
  else if (const auto* answer = std::get_if<lease_answer>(&*message))
    state.holds->answered(d.from, *answer, now);
  settle(self);
}

} // namespace keeper_detail

caf::behavior keeper(keeper_actor* self, env::environment* env, const watching::directory_ptr& directory,
                     keeper_settings set) {
  namespace detail = keeper_detail;
  auto& state = self->state;
  self->publish(directory, "node/addresses", "address keeper");
  state.env = env;
  state.grants.emplace(set.self, set.bugs);
  const auto first_round = env->entropy.number();
  state.holds.emplace(first_round, set.bugs);
  state.pair.own = {.self = set.self, .boot = env->host.boot};
  state.pair.core.emplace(set.self, first_round, env::now_of(self), set.bugs);
  state.set = std::move(set);
  const auto handle = caf::actor_cast<caf::actor>(self);
  self->send(state.set.ledger, cluster::watch_state{handle});
  self->send(state.set.links, links::subscribe{transport::message_kind::lease, handle});
  if (env->addresses != nullptr)
    env->addresses->watch([here = caf::actor_cast<caf::actor_addr>(self)] {
      const auto alive = caf::actor_cast<caf::actor>(here);
      if (alive) caf::anon_send(alive, host_links_changed{});
      return static_cast<bool>(alive);
    });
  return {
      [=](host_links_changed) {
        self->state.holds->links_changed();
        detail::settle(self);
      },
      [=](const cluster::state_is& s) {
        detail::follow_pair(self, *s.whole, s.more), detail::on_state(self, *s.whole);
      },
      [=](const cluster::state_changed& c) {
        detail::follow_pair(self, *c.what, c.more), detail::on_delta(self, *c.what);
      },
      [=](const cluster::leader_is& l) {
        self->state.pair.own.knows_leader = !l.leader.empty();
        detail::update_view(self), detail::settle(self);
      },
      [=](const local_results& r) {
        self->state.pair.own.results = r;
        detail::update_view(self), detail::settle(self);
      },
      [=](const stand_in_overrides& o) { self->state.pair.core->set_overrides(o), detail::settle(self); },
      [=](const gap_file_answered& g) { detail::on_gap_file(self, g.outcome), detail::settle(self); },
      [=](begin_leaving) { self->state.pair.core->begin_leaving(); },
      [=](stand_down) { self->state.pair.core->stand_down(), detail::settle(self); },
      [=](const suspend& s) { self->state.suspended = s.names, detail::settle(self); },
      [=](const host_asked& h) {
        self->state.pair.core->arp_answered(h.answers, env::now_of(self)), detail::settle(self);
      },
      [=](const joined_as& j) {
        self->state.session = self->state.pair.own.session = j.session;
        detail::follow(self, false);
      },
      [=](const links::delivered& d) { detail::on_message(self, d); },
      [=](run_call& r) {
        const auto now = env::now_of(self);
        const bool surveys = r.what.what == action::monitor && self->state.holds->renews_survey(now);
        if (self->state.holds->passes_by_survey(r.what, now)) {
          r.on_end(agents::exited{});
          return surveys ? detail::settle(self) : void();
        }
        const auto id = ++self->state.last_call;
        self->state.calls.emplace(id, std::move(r.on_end));
        self->state.holds->request(id, std::move(r.what), now);
        detail::settle(self);
      },
      [=](const host_answered& h) {
        self->state.holds->host_done(h.outcome, env::now_of(self));
        detail::settle(self);
      },
      [=](const host_inspected& h) {
        self->state.holds->inspected(h.found, env::now_of(self));
        detail::settle(self);
      },
      [=](env::wake w) {
        if (self->state.alarm.rang(w)) detail::settle(self);
      },
  };
}

bool needs_keeper(const cluster::state& s) {
  return !s.all<cluster::address_lease_key>().empty() ||
         std::ranges::any_of(s.config().value.resources, config::is_address);
}

bool needs_keeper(const cluster::delta& d) {
  return std::ranges::any_of(d.changes, [](const cluster::change& change) {
    const auto* c = std::get_if<cluster::row_change<cluster::configuration_key>>(&change);
    return std::holds_alternative<cluster::row_change<cluster::address_lease_key>>(change) ||
           (c != nullptr && c->now && std::ranges::any_of(c->now->value.value.resources, config::is_address));
  });
}

} // namespace troupe::address
