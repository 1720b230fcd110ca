// Packets that are sent through a packet socket, past the routing table and the gates.
#pragma once

#include "agents/address/interfaces.hpp"

namespace troupe::agents::address::frames {

using octets = std::vector<std::uint8_t>;

inline constexpr std::size_t max_hardware_address = 32; // MAX_ADDR_LEN of Linux

inline void append(octets& packet, bytes more) {
  packet.insert(packet.end(), more.begin(), more.end());
}

// A socket that sends. With `protocol` 0 it receives nothing. Keep it open: closing takes milliseconds.
[[nodiscard]] descriptor open_socket(std::uint16_t protocol = 0);

// From the hardware address of `on`. Without `target_hardware` that field is zero.
[[nodiscard]] octets arp(const link& on, std::uint16_t operation, const ip_address& sender, const ip_address& target,
                         bytes target_hardware = {});
// The option of neighbour discovery that has the hardware address of `on`.
[[nodiscard]] octets link_layer_option(const link& on, std::uint8_t type);

// A packet that cannot be sent counts as lost.
void send(const descriptor& socket, const link& on, bytes to_hardware, std::uint16_t protocol, bytes packet);

} // namespace troupe::agents::address::frames
