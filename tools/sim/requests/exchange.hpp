// A request to a daemon's console, and its answer.
#pragma once

#include "messages/console/console.hpp"
#include "tools/sim/event_queue.hpp"

#include <functional>

namespace troupe::sim {

inline constexpr std::uint32_t root_user = 0, ordinary_user = 1000; // the second belongs to every group

struct console_call {
  machine_index where;
  console::request what;
  std::uint32_t user = root_user;
  duration wait = std::chrono::seconds{10}; // 0: without a limit
};

struct exchange {
  console_call call;
  instant asked_at;
  console::answer answer;

  [[nodiscard]] bool was_applied() const {
    const auto* done = std::get_if<console::ordered>(&answer);
    return done != nullptr && done->what.refused == refusal::none;
  }
};

// `then` may be empty. It is not called if the machine has no daemon, or if the daemon ends first.
using answer_handler = std::function<void(const exchange&)>;
using console_access = std::function<void(console_call, answer_handler then)>;

} // namespace troupe::sim
