// The keeper drives the stand-in, passes its orders to the holder, and publishes what this node serves.
#include "actors/address/keeper.hpp"

#include <fmt/format.h>

namespace troupe::address::keeper_detail {

namespace {

bool has_pair_keys(const config::cluster& c) {
  return std::ranges::any_of(c.resources, &config::resource::pair_failover);
}

void follow_configuration(keeper_state& state, const config::cluster& c) {
  std::set<resource_name> names;
  for (const auto& r : c.resources)
    if (config::is_address(r)) names.insert(r.name);
  state.holds->forget_all_but(names);
}

void ask_for_state(keeper_actor* self) {
  if (std::exchange(self->state.pair.awaits_state, true)) return;
  self->request(self->state.set.ledger, caf::infinite, cluster::ask_state{})
      .then(
          [self](const cluster::state_is& s) {
            auto& pair = self->state.pair;
            pair.awaits_state = false;
            if (!pair.seen) pair.seen.emplace(*s.whole);
            update_view(self);
            settle(self);
          },
          [self](const caf::error&) { self->state.pair.awaits_state = false; }); // the ledger has ended
}

void carry_out_step(keeper_actor* self, pair_step& step, instant now) {
  auto& state = self->state;
  if (step.to_peer) post(self, state.pair.core->view().peer, *step.to_peer);
  if (step.announces) state.holds->peer_returned(now);
  if (step.to_report)
    submit(self, "address-pair", std::move(*step.to_report), [self](const outcome* answer) {
      self->state.pair.core->report_ended(answer != nullptr && answer->refused == refusal::none, env::now_of(self));
    });
  if (!step.to_ask) return;
  if (state.env->addresses == nullptr) return self->send(self, host_asked{failure("no interfaces")});
  state.env->addresses->ask(std::move(step.to_ask->questions), step.to_ask->wait, env::reply_as<host_asked>(self));
}

void add_suspended(const keeper_state& state, orders& all) {
  const auto own = state.leases.find(state.set.self);
  if (own == state.leases.end()) return;
  for (const auto& held : own->second.addresses)
    if (state.suspended.contains(held.resource)) all.by_ip[held.ip.ip] = {held.resource, held.ip, order_kind::withdraw};
}

const char* text_of(obstacle why) {
  switch (why) {
  case obstacle::peer_serves: return "the other node serves it";
  case obstacle::shutting_down: return "this node is shutting down";
  case obstacle::fenced: return "this node was confirmed to be off";
  case obstacle::overridden: return "`troupe address stand-in` has turned it off";
  case obstacle::maintenance: return "it is in maintenance";
  case obstacle::stopped: return "it is stopped";
  case obstacle::standby: return "this node is in standby";
  case obstacle::banned: return "it is not allowed on this node";
  case obstacle::no_carrier: return "its interface has no carrier";
  case obstacle::track_failed: return "a required track has failed";
  case obstacle::answered: return "another machine answers for it";
  case obstacle::not_tested:
  case obstacle::waiting: return "its gate has closed, and the other node may have taken over";
  case obstacle::none: break;
  }
  return nullptr;
}

void log_change(keeper_actor* self, const resource_name& name, const local_address& before, const local_address& now) {
  if (now.stands_in && !before.is_active)
    say(self, env::log_level::warning, fmt::format("standing in for {}: the other node does not serve it", name.text));
  if (const auto* why = text_of(now.why_not); before.is_active && !now.is_active && why != nullptr)
    say(self, env::log_level::warning, fmt::format("{} is no longer served on this node: {}", name.text, why));
}

void publish(keeper_actor* self, bool peer_stood_in, instant now) {
  auto& state = self->state;
  local_status next;
  for (const auto& [name, ip] : state.holds->known_addresses(now)) {
    auto& a = next.addresses[name];
    a.is_active = state.holds->service_of(name, ip, now).is_active;
    if (state.suspended.contains(name)) a.why_not = obstacle::track_failed;
  }
  state.pair.core->describe(next, now);
  for (auto& [name, a] : next.addresses) {
    const auto known = state.status.addresses.find(name);
    const auto before = known != state.status.addresses.end() ? known->second : local_address{};
    const bool is_redirected = peer_stood_in && state.pair.core->has(name);
    a.activations = before.activations + (a.is_active && (!before.is_active || is_redirected) ? 1 : 0);
    log_change(self, name, before, a);
  }
  if (next == state.status) return;
  state.status = std::move(next);
  if (state.set.owner) self->send(state.set.owner, state.status);
}

} // namespace

void follow_pair(keeper_actor* self, const cluster::state& whole, bool more) {
  auto& pair = self->state.pair;
  pair.catches_up = more;
  follow_configuration(self->state, whole.config().value);
  if (pair.seen || has_pair_keys(whole.config().value)) pair.seen.emplace(whole);
}

void follow_pair(keeper_actor* self, const cluster::delta& changed, bool more) {
  auto& pair = self->state.pair;
  pair.catches_up = more;
  if (pair.seen) pair.seen->follow(changed);
  for (const auto& each : changed.changes) {
    const auto* c = std::get_if<cluster::row_change<cluster::configuration_key>>(&each);
    if (c == nullptr || !c->now) continue;
    follow_configuration(self->state, c->now->value.value);
    if (!pair.seen && has_pair_keys(c->now->value.value)) ask_for_state(self);
  }
}

// A node that catches up passes through states that are long over, and keeps its last view meanwhile.
void update_view(keeper_actor* self) {
  auto& pair = self->state.pair;
  const auto now = env::now_of(self);
  if (!pair.seen || (pair.catches_up && !pair.core->has_log(now))) return;
  pair.core->follow(view_of_pair(pair.seen->now(), pair.own), now);
  if (pair.core->view().addresses.empty()) pair.seen.reset();
}

void give_orders(keeper_actor* self, instant now) {
  auto& state = self->state;
  auto step = state.pair.core->next(
      [&](const pair_address& a) { return state.holds->service_of(a.resource, a.ip.ip, now); }, now);
  add_suspended(state, step.to_holder);
  state.holds->obey(std::move(step.to_holder), now);
  carry_out_step(self, step, now);
  publish(self, step.peer_stood_in, now);
}

} // namespace troupe::address::keeper_detail
