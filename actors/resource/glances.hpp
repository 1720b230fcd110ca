// When a node looks for what it does not hold, without being asked to. Its first look comes with its join, while the
// machine may still be booting: what systemd starts a few seconds later, or an operator a week later, would run twice
// for good. So it looks again, after pauses that grow. Pure.
//
// A glance is no probe: nothing waits for it, it gives way to every act, and only "it runs here" is told. Rejected: to
// put the resource into the node's inventory again. No start could begin meanwhile, and an agent that hangs would get a
// node fenced on which nothing is wrong.
#pragma once

#include "messages/types/time.hpp"

#include <algorithm>
#include <optional>

namespace troupe::resource {

inline constexpr duration first_glance_after = std::chrono::seconds{5};
inline constexpr int glance_pauses_grow = 4; // times
inline constexpr duration longest_glance_pause = std::chrono::minutes{15};

class glances {
public:
  // Asked while the node has a session and has looked for everything. True: it is time for the next round.
  bool due(instant now) {
    if (next_ && now < *next_) return false;
    bool begun = next_.has_value();
    pause_ = begun ? std::min(glance_pauses_grow * pause_, longest_glance_pause) : first_glance_after;
    next_ = now + pause_;
    return begun;
  }
  [[nodiscard]] bool are_rare() const { return pause_ == longest_glance_pause; }
  [[nodiscard]] std::optional<instant> next_deadline() const { return next_; }

private:
  duration pause_{};
  std::optional<instant> next_;
};

} // namespace troupe::resource
