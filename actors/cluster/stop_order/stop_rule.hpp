// What a stop or demotion waits for. The leader (supervisor/actions/stop_waits.cpp) and a node without quorum
// (resource/lone_stop.cpp) ask this for each stop order and each instance at its end. They differ only in what they
// know about the instances.
#pragma once

#include "messages/command/records.hpp"
#include "messages/config/ordering.hpp"

namespace troupe::cluster {

enum class dependent_state : std::uint8_t {
  inactive,  // also an unmanaged instance that has failed
  staying,   // it has no reason of its own to stop
  leaving,   // its stop or demotion is due
  unmanaged, // it runs, and is unmanaged or in maintenance
};

// Only such an instance delays a stop while it is unmanaged, and only its own stop is delayed by an unmanaged one.
inline bool runs_well(const holder& h) {
  const auto* up = std::get_if<running>(&h.now);
  return up != nullptr ? up->healthy : std::holds_alternative<starting>(h.now);
}

struct stop_case {
  dependent_state dependent = dependent_state::inactive;
  bool is_direct = true;       // false: the order begins at an inactive resource behind the one that stops
  bool is_needed = true;       // false: the order has ended, or the dependent can use another instance or alternative
  bool heeds_unmanaged = true; // false: the stop recovers from a failure, or keeps a resource from running twice
};

enum class stop_verdict : std::uint8_t {
  proceed,
  wait,
  look_behind, // ask again for the stop orders of the dependent
};

inline stop_verdict judge_stop(const config::edge& order, const stop_case& c) {
  using enum stop_verdict;
  if (!order.mandatory) return c.is_direct && c.dependent == dependent_state::leaving ? wait : proceed;
  switch (c.dependent) {
  case dependent_state::leaving: return wait;
  case dependent_state::staying: return c.is_direct && c.is_needed ? wait : proceed;
  case dependent_state::unmanaged: return c.heeds_unmanaged ? wait : look_behind;
  case dependent_state::inactive: break;
  }
  return look_behind;
}

} // namespace troupe::cluster
