// Runs one long step of an actor on a worker thread, so that the event loop keeps answering heartbeats.
//
// The actor handles no message until the step has ended, not even an exit message. To all other actors it only looks
// slow, so no new order of messages arises. An actor with a thread of its own was rejected for that reason: the other
// actors could react to its first message before it has sent the second.
#pragma once

#include "actors/env/caf.hpp"

#include <functional>

namespace troupe::threads {

// Calls `work` on the worker thread, and afterwards `then` as a handler of `self`. An exception of `work` is thrown
// again in `self`.
//
// `work` may use the data of `self`, but not the environment, and it sends nothing. The calling handler must not touch
// that data after this call. All actors share the thread, so `work` takes time linear in the size of the cluster.
void offload(caf::event_based_actor* self, std::function<void()> work, std::function<void()> then);

// The same on a thread of normal priority, behind operators' queries. For work that the cluster does not wait for.
void offload_query(caf::event_based_actor* self, std::function<void()> work, std::function<void()> then);

// Short work is done at once: two changes of thread would cost more.
inline void offload_if(bool is_long, caf::event_based_actor* self, std::function<void()> work,
                       std::function<void()> then) {
  if (is_long) return offload(self, std::move(work), std::move(then));
  work();
  then();
}

} // namespace troupe::threads
