#include "messages/wire_format.hpp"

namespace troupe {

bool has_canonical_marker(byte_view bytes) {
  return bytes.size() >= sizeof canonical_marker && get_le<std::uint64_t>(bytes, 0) == canonical_marker;
}

byte_buffer canonical_bytes(capnp::AnyStruct::Reader root) {
  auto words = root.canonicalize();
  auto segment = std::as_bytes(std::span(words.begin(), words.size()));
  byte_buffer out;
  out.reserve(2 * sizeof(capnp::word) + segment.size());
  put_le(out, canonical_marker);
  put_le(out, std::uint32_t{0}); // the segment table: the number of segments minus one, then their sizes
  put_le(out, static_cast<std::uint32_t>(words.size()));
  out.insert(out.end(), segment.begin(), segment.end());
  return out;
}

} // namespace troupe
