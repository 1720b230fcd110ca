// Whether a node still answers after its plug was read as off. Pure.
//
// The evidence is the replica's list of contacts. A node that was lost has been silent for long enough already, so its
// failover does not wait. An online node must miss several heartbeats while the quorum answers them.
#pragma once

#include "actors/consensus/contacts.hpp"

#include <optional>
#include <span>

namespace troupe::fencing {

enum class silence : std::uint8_t {
  already_silent, // since before the power-off
  fell_silent,    // it answered until the power-off
  still_answers,
};

class silence_check {
public:
  // `off_took`: from the power-off call until `now`. With `one_answer_suffices`, a delayed packet is not ruled out.
  silence_check(node_name target, instant now, duration off_took, bool one_answer_suffices = false)
    : target_(std::move(target))
    , cut_at_(now - off_took)
    , read_at_(now)
    , one_answer_suffices_(one_answer_suffices) {}

  // For a lost node whose plugs are proven. It has to miss only one heartbeat.
  void shorten() { is_short_ = true; }

  // Call it at once, and then every interval() until it has a result.
  std::optional<silence> look(std::span<const consensus::member_contact> contacts, instant leader_heard,
                              duration tolerate);
  [[nodiscard]] static duration interval(duration tolerate) { return tolerate / looks_per_tolerate; }
  [[nodiscard]] static duration shortest(duration tolerate) { return 3 * interval(tolerate) / 2; }

private:
  static constexpr int looks_per_tolerate = 10; // one for each heartbeat
  static constexpr int answers_needed = 3;      // one batch of old packets, read after a pause, is not enough

  node_name target_;
  instant cut_at_, read_at_;
  bool one_answer_suffices_;
  bool is_short_ = false;
  std::optional<instant> heard_;
  int late_answers_ = 0;
  int silent_looks_ = 0;
};

} // namespace troupe::fencing
