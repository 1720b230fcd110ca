// Actors whose handlers may think for long: place() of a large cluster, the plan that an operator asks for. The
// daemon runs such actors on threads of their own (loop_scheduler.hpp), because all others share one that must go on
// hearing. In the simulator it is an actor like any other. Rejected: caf::detached, a thread that no simulator can
// schedule.
#pragma once

#include "actors/env/caf.hpp"

#include <atomic>

namespace troupe::threads {

class thinker : public caf::event_based_actor {
public:
  using caf::event_based_actor::event_based_actor;
  // For the scheduler. CAF's own coordinators ask for it when they end actors; ours does not call that. Rejected: a
  // dynamic_cast for each message, a twentieth of what an idle daemon did.
  static constexpr auto mark = caf::resumable::function_object;
  subtype_t subtype() const override { return mark; }
};

// One that computes a plan for an operator. Plans share one thread of their own, so `status` never waits behind them.
class plan_thinker : public thinker {
public:
  using thinker::thinker;
};

// One whose thoughts the cluster waits for. It has a thread that no question of an operator's can take: a question may
// turn out to be longer than anybody's patience, and a thought cannot be taken back.
class first_thinker : public caf::event_based_actor {
public:
  using caf::event_based_actor::event_based_actor;
  static constexpr auto mark = caf::resumable::io_actor; // no other actor here is one
  subtype_t subtype() const override { return mark; }
};

// An actor of the event loop that can give way to all others there. Any number of such actors then delays a heartbeat
// by no more than a few handlers. For clients whose number and questions the operator does not control.
class yielding_actor : public caf::event_based_actor {
public:
  using caf::event_based_actor::event_based_actor;
  void give_way() { gives_way_ = true; }
  subtype_t subtype() const override { return gives_way_ ? thinker::mark : caf::event_based_actor::subtype(); }

private:
  std::atomic<bool> gives_way_{false};
};

// Whether the actor has ended. Any thread may ask. A thinker checks the sender of a request before it begins, because
// the request may have waited for a thread, and a client's actor ends when the client hangs up.
inline bool has_ended(const caf::strong_actor_ptr& actor) {
  return actor && actor->get()->getf(caf::abstract_actor::is_terminated_flag | caf::abstract_actor::is_cleaned_up_flag);
}

// Runs a step for an actor of the event loop (offload.hpp). That actor waits, so the step has a thread of its own.
class step_runner : public caf::event_based_actor {
public:
  using caf::event_based_actor::event_based_actor;
  static constexpr auto mark = caf::resumable::unspecified; // only actors are scheduled here, and no other has it
  subtype_t subtype() const override { return mark; }
};

} // namespace troupe::threads
