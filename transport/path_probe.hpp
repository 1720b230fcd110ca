// A path probe is a hello without a cookie. Every release answers it with a challenge and stores nothing.
// To test the MTU, the hello is padded with zeros.
#pragma once

#include "transport/handshake_messages.hpp"

namespace troupe::transport {

// `size` is hello_size, max_datagram, full_probe_v4 or full_probe_v6.
[[nodiscard]] byte_buffer encode_probe(const identity& me, const public_key& to, channel_id channel, std::size_t size);
// If true, the first hello_size bytes are the hello.
[[nodiscard]] bool is_padded_probe(byte_view datagram);

} // namespace troupe::transport
