// Packet sizes for paths that drop large packets without an ICMP message (MTU black holes, RFC 2923).
#pragma once

#include <cstddef>

namespace troupe::transport {

// The TCP maximum segment size of all streams: the IPv4 default, which makes packets of 576 bytes (596 with IPv6).
// It limits both directions even if only one end sets it. Headers take about a tenth of the bandwidth.
// Rejected: to shrink segments after a stream has stalled. The stall comes with the first large message, which is
// usually a failover. Linux probes the MTU only with a system-wide sysctl that is off by default.
inline constexpr int stream_segment_size = 536;

// The UDP payloads that fill an Ethernet packet. Only path probes are this large.
inline constexpr std::size_t ethernet_mtu = 1500;
inline constexpr std::size_t full_probe_v4 = ethernet_mtu - 20 - 8;
inline constexpr std::size_t full_probe_v6 = ethernet_mtu - 40 - 8;

} // namespace troupe::transport
