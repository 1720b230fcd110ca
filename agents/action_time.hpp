// The `timeout` and `interval` of an action in an agent's metadata. Pure.
//
// The example of OCF 1.1 has days ("1d") and sums ("2m30s"). Agents that were written for Pacemaker may also use what
// its crm_parse_interval_spec() accepts: spaces, upper case, fractions, "us", whole words and ISO 8601 ("PT1M").
#pragma once

#include "messages/types/time.hpp"

#include <optional>
#include <string_view>

namespace troupe::agents {

inline constexpr duration max_action_time = std::chrono::days{3650};

// A number without a unit counts seconds. ISO 8601's months and years are refused, because their length varies.
std::optional<duration> parse_action_time(std::string_view text);

} // namespace troupe::agents
