// When one half of an even split may retry an `off`. The halves cannot talk, so each derives the same schedule from the
// time of their last contact and from the log.
//
// Turns 0 and 1 are assigned by precedence (precedence.hpp). From turn 2 on the halves alternate by name, which also
// works when their logs differ. An `off` may start only early in a turn, so that it completes before the next turn.
// With several fencing levels, turn 0 lasts longer: its half may first have to give up a silent device.
#pragma once

#include "messages/types/assert.hpp"
#include "messages/types/time.hpp"

#include <algorithm>

namespace troupe::fencing {

inline constexpr duration longest_start_window = std::chrono::seconds{2};

// The first turn of a half that has no claim to turn 0 or 1.
constexpr int last_turn(bool first_by_name) {
  return first_by_name ? 2 : 3;
}

struct turn_schedule {
  instant origin{};          // the start of turn 0
  duration length{};         // the time that an `off` needs, with a margin
  int first_turn = 0;        // of this half
  bool first_by_name = true; // this half has turns 2, 4, 6 and so on; otherwise 3, 5, 7
  duration fallback{};       // extends the start window of turn 0, and delays all later turns

  [[nodiscard]] duration start_window() const { return std::min(length / 4, longest_start_window); }

  [[nodiscard]] duration period() const { return 2 * (length + start_window()); } // between two turns of a half

  // The start of this half's first turn whose start window is not over at `time`.
  [[nodiscard]] instant next_turn(instant time) const {
    auto start = delayed_turn(time);
    return start == origin + fallback ? origin : start;
  }

  // The end of the start window of that turn.
  [[nodiscard]] instant window_end(instant time) const { return delayed_turn(time) + start_window(); }

private:
  [[nodiscard]] instant delayed_turn(instant time) const {
    TROUPE_ASSERT(length > duration{}, "a turn has a length");
    auto not_before = time - start_window();
    for (int early : {first_turn, last_turn(first_by_name)})
      if (auto start = origin + fallback + early * length; start >= not_before) return start;
    auto step = length + start_window(); // from turn 4 on, the start window does not use up the margin
    auto turn = origin + fallback + 3 * length + (first_by_name ? 1 : 2) * step;
    if (turn >= not_before) return turn;
    return turn + (not_before - turn + period() - duration{1}) / period() * period();
  }
};

} // namespace troupe::fencing
