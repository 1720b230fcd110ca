// Validates and decodes ARP replies and neighbour advertisements. Pure.
#pragma once

#include "agents/address/frames.hpp"

#include <optional>

namespace troupe::agents::address {

inline constexpr int neighbour_hop_limit = 255; // no router has forwarded such a packet

struct neighbour_reply {
  ip_address ip;
  frames::octets mac;    // that the reply gives for `ip`
  frames::octets sender; // of the frame; equal to `mac` where that is not known
  // Proxies usually give no such reply: it answers an ARP probe, or is an advertisement with the override flag.
  bool claims_ownership = false;
};

// `frame_source` may be empty.
[[nodiscard]] std::optional<neighbour_reply> arp_reply_in(bytes packet, bytes frame_source);
// Applies the checks of RFC 4861, 7.1.2, except that of the checksum, which Linux makes.
[[nodiscard]] std::optional<neighbour_reply> advertisement_in(bytes packet, const ip_address& destination,
                                                              int hop_limit);

} // namespace troupe::agents::address
