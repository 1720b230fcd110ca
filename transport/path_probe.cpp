#include "transport/path_probe.hpp"

#include "messages/types/assert.hpp"
#include "transport/packet_sizes.hpp"

#include <algorithm>

namespace troupe::transport {

static bool is_padded_size(std::size_t size) {
  return size == max_datagram || size == full_probe_v4 || size == full_probe_v6;
}

byte_buffer encode_probe(const identity& me, const public_key& to, channel_id channel, std::size_t size) {
  TROUPE_ASSERT(size == hello_size || is_padded_size(size), "the peer would reject a probe of this size");
  hello probe;
  probe.channel = channel;
  probe.from = me.name();
  probe.from_key = me.key();
  probe.to_key = to;
  auto bytes = encode(probe);
  bytes.resize(size);
  return bytes;
}

bool is_padded_probe(byte_view datagram) {
  if (!is_padded_size(datagram.size()) || type_of(datagram) != message_type::hello) return false;
  auto cookie_and_padding = datagram.subspan(hello_size - sizeof(cookie));
  return std::ranges::all_of(cookie_and_padding, [](std::byte each) { return each == std::byte{0}; });
}

} // namespace troupe::transport
