// Agents that ping one gateway from every machine, and publish the result with a delay, as ocf:pacemaker:ping does.
// The gateway is sometimes silent, for less or for more than that delay.
#pragma once

#include "messages/command/command.hpp"
#include "tools/sim/kernel.hpp"

#include <functional>

namespace troupe::sim {

inline constexpr std::string_view gateway_attribute = "gateway";
inline constexpr duration gateway_delay = std::chrono::seconds{6};
inline constexpr duration gateway_interval = std::chrono::seconds{2};

inline duration delay_of(std::string_view attribute) {
  return attribute == gateway_attribute ? gateway_delay : duration{};
}

void start_gateway_monitors(kernel& k, std::function<void(machine_index, const command::attribute_item&)> note);

} // namespace troupe::sim
