// Time for actors: the actor system's clock, real in trouped, virtual in the simulator. And an alarm: the one timer
// that an actor has.
//
// CAF cannot cancel a delayed message, so an actor arms one wake-up for the earliest of all it waits for, and a wake-up
// that was overtaken by an earlier one is recognized by its number and ignored. Waking up for nothing is harmless; what
// is due is asked of the core. But each one costs an idle machine as much as a datagram: so who knows all that it waits
// for, and sees it put off with every message, moves its wake-up.
#pragma once

#include "actors/env/movable_clock.hpp"

#include <algorithm>
#include <atomic>
#include <optional>

namespace troupe::env {

inline instant now_of(caf::local_actor* self) {
  return instant{duration{self->system().clock().now().time_since_epoch()}};
}

class alarm {
public:
  // A delayed message keeps its receiver's memory until it is due, so none is further away than this.
  static constexpr duration furthest = std::chrono::minutes{1};

  // Sees to it that a `wake` comes at `due` or before; at once for what is past. nullopt: nothing to wait for.
  template <class Self>
  void set(Self* self, std::optional<instant> due) {
    if (!due) return;
    auto now = now_of(self);
    auto when = std::clamp(*due, now, now + furthest);
    if (armed_ && *armed_ <= when) return;
    armed_ = when;
    self->scheduled_send(self, caf::actor_clock::time_point{when.time_since_epoch()}, wake{number_ = ++last_number_});
  }

  // The same, and none comes before `due`: for who always tells the earliest of all that it waits for. (Where the clock
  // is not movable, in some tests, one may.)
  template <class Self>
  void move(Self* self, std::optional<instant> due) {
    if (due && armed_ && *armed_ != *due) {
      auto now = now_of(self);
      auto to = std::clamp(*due, now, now + furthest);
      auto* clock = dynamic_cast<movable_clock*>(&self->system().clock());
      if (clock != nullptr && clock->move(self, wake{number_}, *armed_, to)) armed_ = to;
    }
    set(self, due);
  }

  [[nodiscard]] bool armed_by(instant when) const { return armed_ && *armed_ <= when; }

  // True: this is the wake-up that was armed last; set() again after acting on it.
  bool rang(const wake& w) {
    if (w.number != number_) return false;
    armed_.reset();
    return true;
  }

private:
  static inline std::atomic<std::uint64_t> last_number_ = 0; // shared, so that no alarm takes another's wake-up
  std::optional<instant> armed_;
  std::uint64_t number_ = 0;
};

} // namespace troupe::env
