// What callers were refused, for the log and the history. Whoever is refused can ask a thousand times a second, and
// each line of the history costs every node a write: so only so many are told in a while.
#pragma once

#include "actors/env/caf.hpp"
#include "messages/types/time.hpp"

#include <deque>
#include <string>

namespace troupe::console {

inline constexpr std::size_t max_refusals_told = 10;
inline constexpr duration refusals_told_within = std::chrono::minutes{1};

struct refused_order { // to the console
  std::string user;
  std::string what;
};

class refusal_limit {
public:
  bool may_tell(instant now) {
    while (!told_.empty() && told_.front() + refusals_told_within <= now) told_.pop_front();
    if (told_.size() == max_refusals_told) return false;
    told_.push_back(now);
    return true;
  }

private:
  std::deque<instant> told_;
};

} // namespace troupe::console
