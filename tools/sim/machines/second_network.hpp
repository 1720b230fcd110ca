// The simulated world has two networks, 10.0.0.0/16 and 10.1.0.0/16. A machine has the same host number on both.
#pragma once

#include "transport/network.hpp"

namespace troupe::sim {

inline constexpr std::size_t network_byte = 13; // of an IPv4-mapped address

[[nodiscard]] inline bool is_second_network(const transport::endpoint& e) {
  return e.address[network_byte] == std::byte{1};
}

[[nodiscard]] inline transport::endpoint on_network(transport::endpoint e, bool second) {
  e.address[network_byte] = second ? std::byte{1} : std::byte{0};
  return e;
}

} // namespace troupe::sim
