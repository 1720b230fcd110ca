// Defines the functions of codec.hpp for a type. Only the source that has its schema includes this.
#pragma once

#include "messages/binding/binding.hpp"
#include "messages/embedded/codec.hpp"
#include "messages/wire_format.hpp"

namespace troupe::embedded {

template <class Value>
struct format_of;

template <class Value>
byte_buffer encode(const Value& value) {
  return encode_canonical<typename format_of<Value>::schema>([&](auto root) { binding::write(root, value); });
}

template <class Value>
result<Value> decode(byte_view bytes) {
  if (!has_canonical_marker(bytes)) return failure("an embedded value is not in the canonical encoding");
  return decode_canonical<typename format_of<Value>::schema>(bytes, {.max_bytes = format_of<Value>::max_bytes},
                                                             [](auto root) { return binding::read<Value>(root); });
}

} // namespace troupe::embedded

// Use it in the namespace troupe::embedded.
#define TROUPE_EMBEDDED(value, root, limit)                                                                            \
  template <>                                                                                                          \
  struct format_of<value> {                                                                                            \
    using schema = root;                                                                                               \
    static constexpr std::size_t max_bytes = limit;                                                                    \
  };                                                                                                                   \
  template byte_buffer encode(const value&);                                                                           \
  template result<value> decode<value>(byte_view);
