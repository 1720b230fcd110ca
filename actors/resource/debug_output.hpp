// The whole output of a start that `troupe debug-start` requested. The executor keeps it, because the instance's actor
// ends when a failed start has been cleaned up.
#pragma once

#include "actors/env/caf.hpp"
#include "messages/command/command.hpp"

namespace troupe::resource {

inline constexpr std::size_t max_debug_outputs = 8;

struct debug_output { // from an instance to the executor
  command::act_done done;
  std::string text;
};

struct ask_debug_outputs {}; // to the executor; answered with debug_outputs
struct debug_outputs {
  std::vector<debug_output> all; // oldest first

  void add(debug_output one) {
    if (all.size() == max_debug_outputs) all.erase(all.begin());
    all.push_back(std::move(one));
  }
};

} // namespace troupe::resource
