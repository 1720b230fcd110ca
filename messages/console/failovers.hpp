// The steps of each failover, from the history: how long the node did not respond, how long fencing took, and when
// each resource started again. An action belongs to a failover if its causes lead back to the loss, or to
// the expiry of the node's address lease. Pure.
#pragma once

#include "messages/console/console.hpp"

#include <deque>
#include <string>
#include <vector>

namespace troupe::console {

inline constexpr std::size_t max_failovers = 8; // that are told; the newest
inline constexpr std::size_t max_steps = 40;    // of one
inline constexpr std::size_t fencing_step = 1;  // its index; the first step is the time without a response

struct failover_step {
  enum class how : std::uint8_t { done, failed, under_way };
  std::string what;   // "mail started on n1"; only a finished step has a text in the past tense
  stamp from{}, to{}; // of one that is under way: the newest that is known
  how end = how::under_way;
  bool operator==(const failover_step&) const = default;
};

struct failover {
  std::string node; // that was lost
  log_index lost{}; // the command that says so, or the earlier expiry of its lease
  stamp from{}, to{};
  bool over = false;                            // nothing of it is under way
  std::vector<failover_step> steps;             // by their beginning
  bool by_device = false;                       // a fence device fenced it
  std::size_t failed_attempts = 0;              // of fencing
  std::size_t recovered = 0, not_recovered = 0; // resources
  bool operator==(const failover&) const = default;
};

std::vector<failover> failovers_of(const std::deque<event>& events); // oldest first; the newest failover first

failover_summary summary_of(const failover& f);
// The newest one that started a resource or, without one, the newest in which a device fenced the node.
std::optional<failover_summary> last_failover(const std::deque<event>& events);
// The newest events, as far back as failovers_of() reads.
std::vector<event> events_of_failovers(const std::deque<event>& events);

} // namespace troupe::console
