// The encoding of configurations, commands, records and the genesis: a marker, then one segment in Cap'n Proto's
// canonical form (https://capnproto.org/encoding.html#canonicalization).
//
// The canonical form omits trailing fields that have their default value, so appending a field to a schema changes no
// existing digest. An empty text or list is not the default: set an appended pointer field only when it has content.
//
// No message in the encoding of levels up to 8 (messages/migrate) starts with the marker, so a decoder needs no level.
#pragma once

#include "messages/capnp_guard.hpp"

#include <capnp/any.h>

namespace troupe {

// "troupe", then the format number. Read as a Cap'n Proto header, it announces an impossible number of segments.
inline constexpr std::uint64_t canonical_marker = 0x0100'6570'756f'7274;

bool has_canonical_marker(byte_view bytes);
byte_buffer canonical_bytes(capnp::AnyStruct::Reader root);

template <class Root, class Fill>
byte_buffer encode_canonical(Fill&& fill) {
  lent_segment first;
  capnp::MallocMessageBuilder message(first.words());
  auto root = message.initRoot<Root>();
  fill(root);
  return canonical_bytes(root.asReader());
}

template <class Root, class Convert>
auto decode_canonical(byte_view bytes, const decode_limits& limits, Convert&& convert) {
  TROUPE_ASSERT(has_canonical_marker(bytes), "the caller selects the decoder by the marker");
  return decode_message<Root>(bytes.subspan(sizeof canonical_marker), limits, std::forward<Convert>(convert));
}

} // namespace troupe
