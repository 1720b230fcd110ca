// The root's part in the hooks of addresses: it feeds their actor, and delays the exit for the `stopped` hooks.
#pragma once

#include "actors/node/root.hpp"

namespace troupe::node {

// `is_restart`: after a crash of the actor.
caf::actor spawn_hooks(root_actor* self, bool is_restart);

template <class Message>
void tell_hooks(root_actor* self, Message message) {
  if (auto hooks = find_service(self, service::hooks)) self->send(hooks, std::move(message));
}

// The last step of a graceful shutdown.
void exit_after_hooks(root_actor* self);

} // namespace troupe::node
