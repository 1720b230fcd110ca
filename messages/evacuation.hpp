// Evacuation of a node whose workload another system manages, such as virtual machines (docs/INSTANCE_HA.md). The
// cluster and a resource agent share one node attribute, because attributes are how agents talk to the cluster:
//
//   ready --power-off is confirmed--> pending --agent--> running --agent--> done --agent--> ready
//
// A node takes part if its configuration sets the attribute to "ready". Nothing starts on it while it is pending or
// running.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string_view>

namespace troupe {

inline constexpr std::string_view evacuation_attribute = "evacuation-state";
inline constexpr std::string_view evacuation_error_attribute = "evacuation-error"; // why the agent cannot continue

enum class evacuation_state : std::uint8_t { ready, pending, running, done };
inline constexpr std::array<std::string_view, 4> evacuation_state_names{"ready", "pending", "running", "done"};

constexpr std::optional<evacuation_state> evacuation_state_named(std::string_view name) {
  for (std::size_t i = 0; i < evacuation_state_names.size(); ++i)
    if (evacuation_state_names[i] == name) return static_cast<evacuation_state>(i);
  return std::nullopt;
}

} // namespace troupe
