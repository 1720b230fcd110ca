// CAF's clock with one thing more: a wake-up that still waits can be given another time. The clocks of the daemon and
// of the simulator are such ones.
#pragma once

#include "actors/env/caf.hpp"
#include "messages/types/time.hpp"

#include <caf/detail/simple_actor_clock.hpp>

#include <cstdint>

namespace troupe::env {

struct wake { // what an actor's alarm sends to it
  std::uint64_t number = 0;
};

class movable_clock : public caf::detail::simple_actor_clock {
public:
  // `which` of `whose` comes at `to` instead of at `from`. False: it is on its way already.
  virtual bool move(const caf::abstract_actor* whose, wake which, instant from, instant to) {
    auto [at, end] = schedule_.equal_range(time_point{from.time_since_epoch()});
    while (at != end && !is(*at->second, whose, which)) ++at;
    if (at == end) return false;
    auto taken = schedule_.extract(at); // nothing points at it: CAF looks up only what can be cancelled
    taken.key() = taken.mapped()->due = time_point{to.time_since_epoch()};
    schedule_.insert(std::move(taken));
    return true;
  }

private:
  static bool is(const delayed_event& e, const caf::abstract_actor* whose, wake which);
};

} // namespace troupe::env

// Here, because CAF must know what may be in a message before it is asked whether it is.
inline bool troupe::env::movable_clock::is(const delayed_event& e, const caf::abstract_actor* whose, wake which) {
  if (e.subtype != actor_msg_type) return false;
  const auto& waits = static_cast<const actor_msg&>(e);
  if (waits.receiver->get() != whose) return false;
  const auto& content = waits.content->content();
  return content.match_elements<wake>() && content.get_as<wake>(0).number == which.number;
}
