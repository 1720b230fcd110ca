// An alarm that wakes its actor with a message of its own type. Several env::alarm in one actor number their wake-ups
// alike, so one that is set often would take those of the others.
#pragma once

#include "actors/env/clock.hpp"

namespace troupe::fencing {

template <class Message> // with the member `instant due`
class typed_alarm {
public:
  // The message comes at `due` or before. nullopt: nothing to wait for.
  template <class Self>
  void set(Self* self, std::optional<instant> due) {
    if (!due) return;
    auto now = env::now_of(self);
    auto when = std::clamp(*due, now, now + env::alarm::furthest);
    if (armed_ && *armed_ <= when) return;
    armed_ = when;
    self->scheduled_send(self, caf::actor_clock::time_point{when.time_since_epoch()}, Message{when});
  }

  // False: a later set() has replaced this wake-up.
  bool rang(const Message& wake) {
    if (armed_ != wake.due) return false;
    armed_.reset();
    return true;
  }

private:
  std::optional<instant> armed_;
};

struct silence_wake {
  instant due;
};
struct power_on_wake {
  instant due;
};

} // namespace troupe::fencing

CAF_ALLOW_UNSAFE_MESSAGE_TYPE(troupe::fencing::silence_wake)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(troupe::fencing::power_on_wake)
