// Evacuation of a node whose workload another system manages, such as virtual machines (docs/recipes/instance-ha.md). A
// confirmed power-off creates it, and `troupe evacuation` reports the later steps:
//
//   pending -> running -> done -> cleared        pending or running -> abandoned -> cleared
//
// Nothing starts on the node while its evacuation is pending or running.
#pragma once

#include "messages/types/ids.hpp"

#include <array>
#include <string>
#include <string_view>

namespace troupe::command {

enum class evacuation_state : std::uint8_t { pending, running, done, abandoned, cleared };
inline constexpr std::array<std::string_view, 5> evacuation_state_names{"pending", "running", "done", "abandoned",
                                                                        "cleared"};

// The record, and also the command that replaces it. `cleared` removes the record.
struct evacuation {
  node_name node{};
  log_index fenced{}; // the entry that confirmed the power-off; compare-and-set
  evacuation_state state{};
  std::string problem{}; // why it cannot continue; at most max_note bytes
  bool operator==(const evacuation&) const = default;
};

} // namespace troupe::command
