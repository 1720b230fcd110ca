#include "messages/operations/codec.hpp"

#include "messages/binding/binding.hpp"
#include "messages/wire_format.hpp"

#include <operation.capnp.h>

namespace troupe::operations {

namespace codec_detail {

constexpr std::size_t max_bytes = std::size_t{6} << 20;

template <class Value>
struct schema_of;

template <class Value>
result<Value> decode(byte_view bytes) {
  if (!has_canonical_marker(bytes)) return failure("an operation is not in the canonical encoding");
  return decode_canonical<typename schema_of<Value>::type>(bytes, {.max_bytes = max_bytes},
                                                           [](auto root) { return binding::read<Value>(root); });
}

} // namespace codec_detail

template <class Value>
byte_buffer to_bytes(const Value& value) {
  return encode_canonical<typename codec_detail::schema_of<Value>::type>(
      [&](auto root) { binding::write(root, value); });
}

template <class Value>
Value from_bytes(byte_view bytes) {
  auto read = codec_detail::decode<Value>(bytes);
  if (!read) throw malformed{read.error().text};
  return std::move(*read);
}

template <class Value>
bool is_encodable(const Value& value) {
  return codec_detail::decode<Value>(to_bytes(value)).has_value();
}

#define TROUPE_CODEC(value, schema)                                                                                    \
  template <>                                                                                                          \
  struct codec_detail::schema_of<value> {                                                                              \
    using type = wire::operation::schema;                                                                              \
  };                                                                                                                   \
  template byte_buffer to_bytes(const value&);                                                                         \
  template value from_bytes<value>(byte_view);                                                                         \
  template bool is_encodable(const value&);
TROUPE_CODEC(request, Request)
TROUPE_CODEC(change, Change)
TROUPE_CODEC(record, Record)
TROUPE_CODEC(summary, Summary)
TROUPE_CODEC(explained_cause, ExplainedCause)
TROUPE_CODEC(verdict, Verdict)
TROUPE_CODEC(command::operation_requested, Requested)
TROUPE_CODEC(command::operation_cancelled, Cancelled)
TROUPE_CODEC(command::operation_reported, Reported)
#undef TROUPE_CODEC

} // namespace troupe::operations
