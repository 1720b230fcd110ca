// The results of the daemon's diagnosis (actors/diagnosis), as clients display them.
#pragma once

#include "messages/types/ids.hpp"

#include <string>
#include <vector>

namespace troupe::console {

// The root cause of a resource that does not serve as wanted.
struct resource_cause {
  std::string kind{};       // a word of actors/diagnosis/blocker.cpp
  resource_name resource{}; // the resource itself, or one that it depends on
  node_name node{};
  std::string what{};         // "n2 is in standby"
  std::string next_command{}; // removes the cause; may be empty
  bool operator==(const resource_cause&) const = default;
};

// "n2 is in standby. Run `troupe unstandby n2`."
[[nodiscard]] inline std::string text_of(const resource_cause& cause) {
  return cause.what + (cause.next_command.empty() ? "." : ". Run `" + cause.next_command + "`.");
}

enum class fate : std::uint8_t { // the worst first
  down,                          // or without a primary
  moves,
  restarts, // on the same node
  reduced,  // it continues with fewer instances
};

struct effect_line {
  resource_name resource{};
  fate is{};
  std::vector<node_name> to{};
  bool was_on_lost_node = false;
  bool stands_in = false; // the survivor of a pair takes over, which is no step of a plan
  bool operator==(const effect_line&) const = default;
};

// What a loss of nodes does to the resources that would serve without it.
struct loss_effects {
  std::vector<effect_line> harmed{}; // the worst first
  std::uint32_t unharmed = 0;
  std::string why{}; // a cause that concerns all of them; may be empty
  bool operator==(const loss_effects&) const = default;
};

} // namespace troupe::console
