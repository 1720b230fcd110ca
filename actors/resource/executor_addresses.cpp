// The executor's child that keeps addresses. A cluster without addresses has none.
#include "actors/address/keeper.hpp"
#include "actors/cluster/address_failover.hpp"
#include "actors/env/plant.hpp"
#include "actors/resource/executor.hpp"
#include "messages/config/model.hpp"

namespace troupe::resource {

const caf::actor& keeper_of(executor_actor* self) {
  auto& state = self->state;
  auto& keeper = state.addresses;
  if (keeper.actor) return keeper.actor;
  address::keeper_settings settings{state.set.self, state.set.ledger, state.set.links, state.set.address_bugs};
  settings.owner = caf::actor_cast<caf::actor>(self);
  keeper.actor = self->spawn<caf::linked>(address::keeper, state.env, state.directory, std::move(settings));
  if (keeper.session.value != 0) self->send(keeper.actor, address::joined_as{keeper.session});
  return keeper.actor;
}

void follow_addresses(executor_actor* self, const cluster::state& whole) {
  auto& keeper = self->state.addresses;
  if (!keeper.first_state) keeper.first_state = whole.index();
  const auto* lease = whole.find(cluster::address_lease_key{self->state.set.self});
  keeper.lease = lease != nullptr ? std::optional(lease->value) : std::nullopt;
  if (!keeper.actor && address::needs_keeper(whole)) keeper_of(self);
}

void follow_addresses(executor_actor* self, const cluster::delta& changed) {
  for (const auto& each : changed.changes)
    if (const auto* c = std::get_if<cluster::row_change<cluster::address_lease_key>>(&each);
        c != nullptr && c->key.node == self->state.set.self)
      self->state.addresses.lease = c->now ? std::optional(c->now->value) : std::nullopt;
  if (!self->state.addresses.actor && address::needs_keeper(changed)) keeper_of(self);
}

void tell_keeper(executor_actor* self, session_id session) {
  auto& keeper = self->state.addresses;
  if (!keeper.first_state || session.value <= keeper.first_state->value) return;
  keeper.session = session;
  if (keeper.actor) self->send(keeper.actor, address::joined_as{session});
}

// An address that has lost and regained its lease leaves no other trace in the log.
void on_lease_starved(executor_actor* self, const address::lease_starved& told) {
  auto& state = self->state;
  if (!state.addresses.lease || !state.view->has_feature(feature::outages)) return;
  for (const auto& held : state.addresses.lease->addresses) {
    if (held.how != address::protection::guarded) continue;
    const instance what{held.resource, 0};
    if (told.since) {
      state.unserved_since.try_emplace(what, *told.since);
    } else if (state.view->here() == standing::active && state.unserved_since.contains(what)) {
      command::probed serves{held.resource, 0, command::finding::started};
      add_last_service(self, serves);
      state.reports->add(state.view->session(), serves);
    }
  }
}

void add_last_service(executor_actor* self, command::probed& probe) {
  const auto* configured = self->state.view->model().named(probe.resource.text).as_resource;
  if (const auto known = self->state.unserved_since.extract({probe.resource, probe.ordinal}))
    probe.call.served_until =
        self->state.env->calendar.now() - std::chrono::floor<stamp::duration>(env::now_of(self) - known.mapped());
  else if (configured != nullptr && config::is_address(*configured) && probe.found == command::finding::started)
    probe.call.served_until = {}; // it has not been interrupted
}

std::vector<holding> to_stop_without_quorum(executor_actor* self) {
  const auto& state = self->state;
  auto out = state.view->to_stop_alone();
  // A daemon that has never joined renews no lease.
  if (!state.addresses.lease || state.addresses.session.value == 0 || !state.view->has_feature(feature::lone_holders) ||
      state.env->planted(env::plant::stop_address_without_quorum))
    return out;
  const auto served = cluster::served_without_quorum(state.view->model(), state.set.self, *state.addresses.lease);
  std::erase_if(out, [&](const holding& h) {
    return served.contains(h.what.resource) && !state.addresses.forbidden.contains(h.what.resource);
  });
  return out;
}

} // namespace troupe::resource
