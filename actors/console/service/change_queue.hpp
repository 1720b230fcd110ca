// Lets the configuration changes of one node's callers go one at a time. Only the kernel's compare-and-set makes them
// safe, but without a queue n changes would cost n * n / 2 log entries, because each round has one winner.
#pragma once

#include "actors/env/caf.hpp"
#include "actors/watching/observed.hpp"

#include <deque>

namespace troupe::console {

struct await_turn {}; // answered with turn_begun
struct turn_begun {};
struct end_turn {}; // also ends the wait for a turn; so does the sender's exit

struct change_queue_state {
  struct waiter {
    caf::actor_addr caller;
    caf::response_promise promise; // pending unless it is the first
  };
  std::deque<waiter> waiters; // one for each caller at most
};
using change_queue_actor = caf::stateful_actor<change_queue_state, watching::observed<caf::event_based_actor>>;

caf::behavior change_queue(change_queue_actor* self, const watching::directory_ptr& directory);

} // namespace troupe::console
