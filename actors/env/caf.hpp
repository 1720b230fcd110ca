// What we use of CAF: its event-based actors, and messages that stay in their process.
//
// CAF prepares each type that is sent to be saved, loaded and printed, and does so again for every place that it could
// have in a message: some hundred functions a type, in every source that sends it. That was a third of the compiling of
// the actors, and nothing of it ever ran: what goes to another node is Cap'n Proto's (messages/capnp_guard.hpp). So
// every class in the namespace `troupe` is held by caf_messages.hpp, in which saving does nothing, as in CAF's.
//
// This reaches inside of CAF, whose version the build fixes. All sources must agree on it, so only this file includes
// <caf/all.hpp> or CAF's messages (tests/source_rules.py). Rejected: a message type of our own around a std::any; each
// handler would take it apart, and CAF could no longer choose the handler.
#pragma once

#include "actors/env/caf_handlers.hpp"
#include "actors/env/caf_messages.hpp"

#include <caf/actor_system.hpp>
#include <caf/actor_system_config.hpp>
#include <caf/event_based_actor.hpp>
#include <caf/send.hpp>
#include <caf/stateful_actor.hpp>

namespace troupe::env {

// A callback for any thread. It sends Message{first..., its argument} to `self`, unless that actor has ended.
template <class Message, class... First>
auto reply_as(caf::local_actor* self, First... first) {
  return [here = self->address(), first...](auto last) {
    if (auto alive = caf::actor_cast<caf::actor>(here)) caf::anon_send(alive, Message{first..., std::move(last)});
  };
}

} // namespace troupe::env
