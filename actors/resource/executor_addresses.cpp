// The executor's child that keeps addresses. A cluster without addresses has none.
#include "actors/address/keeper.hpp"
#include "actors/resource/executor.hpp"

namespace troupe::resource {

const caf::actor& keeper_of(executor_actor* self) {
  auto& state = self->state;
  auto& keeper = state.addresses;
  if (keeper.actor) return keeper.actor;
  address::keeper_settings settings{state.set.self, state.set.ledger, state.set.links, state.set.address_bugs};
  keeper.actor = self->spawn<caf::linked>(address::keeper, state.env, state.directory, std::move(settings));
  if (keeper.session.value != 0) self->send(keeper.actor, address::joined_as{keeper.session});
  return keeper.actor;
}

void follow_addresses(executor_actor* self, const cluster::state& whole) {
  auto& keeper = self->state.addresses;
  if (!keeper.first_state) keeper.first_state = whole.index();
  if (!keeper.actor && address::needs_keeper(whole)) keeper_of(self);
}

void follow_addresses(executor_actor* self, const cluster::delta& changed) {
  if (!self->state.addresses.actor && address::needs_keeper(changed)) keeper_of(self);
}

void tell_keeper(executor_actor* self, session_id session) {
  auto& keeper = self->state.addresses;
  if (!keeper.first_state || session.value <= keeper.first_state->value) return;
  keeper.session = session;
  if (keeper.actor) self->send(keeper.actor, address::joined_as{session});
}

} // namespace troupe::resource
