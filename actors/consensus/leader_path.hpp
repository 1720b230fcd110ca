// Detects a path to the leader that works only in part: ticks arrive, but acks or TCP data do not pass.
//
// The follower then asks another voter to relay, as it does when it cannot hear the leader at all.
#pragma once

#include "actors/consensus/options.hpp"
#include "messages/consensus.hpp"

#include <optional>

namespace troupe::consensus {

class leader_path {
public:
  explicit leader_path(const options& limits) // `limits` outlives this object
    : limits_(limits) {}

  // A tick came directly from the leader. `chosen` is the end of this replica's log.
  void tick_received(const tick& m, const node_name& self, slot_number chosen, instant now);
  void stream_data_received() { data_missing_since_.reset(); } // from the leader

  [[nodiscard]] bool needs_relay(instant now) const;
  [[nodiscard]] bool take_relay_request(instant now); // limits the rate of requests

  // Call for each tick that is refused for its ballot. True: the refusals evidently do not reach the leader.
  [[nodiscard]] bool refusal_lost(ballot number, instant now);

private:
  const options& limits_;
  ballot number_;
  instant tick_at_{};
  std::optional<instant> data_missing_since_;
  std::optional<instant> unheard_since_;
  instant relay_until_{}; // a relay hides that acks are lost, so the direct path is tried again after a time
  instant next_request_{};
  ballot refused_;
  instant refused_since_{};
};

} // namespace troupe::consensus
