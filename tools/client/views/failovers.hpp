// What became of each node that was lost, step by step, out of the history: how long it was silent, how long it took to
// prove it dead, and when each service ran again. For whoever would rather see a failover than read it. Pure.
//
// The history keeps commands as lines for people (actors/history/describe), so they are recognized by their words; the
// test makes them from commands. What followed from what is told by their causes.
#pragma once

#include "messages/console/console.hpp"

#include <deque>
#include <string>
#include <vector>

namespace troupe::cli {

inline constexpr std::size_t max_failovers = 8; // that are told; the newest
inline constexpr std::size_t max_steps = 40;    // of one

struct failover_step {
  enum class how : std::uint8_t { done, failed, under_way };
  std::string what;   // "mail starts on n1"
  stamp from{}, to{}; // of one that is under way: the newest that is known
  how end = how::under_way;
  bool operator==(const failover_step&) const = default;
};

struct failover {
  std::string node; // that was lost
  log_index lost{}; // the command that says so
  stamp from{}, to{};
  bool over = false;                // nothing of it is under way
  std::vector<failover_step> steps; // by their beginning
  bool by_device = false;           // it was proved dead by a fence device
  bool operator==(const failover&) const = default;
};

std::string text_of(const failover& f); // "n3 was lost: what it ran was back after 5.2s"

std::vector<failover> failovers_of(const std::deque<console::event>& events); // oldest first; the newest failover first

} // namespace troupe::cli
