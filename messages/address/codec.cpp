#include "messages/address/codec.hpp"

#include "messages/binding/binding.hpp"
#include "messages/wire_format.hpp"

#include <address.capnp.h>

namespace troupe::address {

namespace codec_detail {

constexpr std::size_t max_bytes = std::size_t{2} << 20;

template <class Value>
struct schema_of;

} // namespace codec_detail

template <class Value>
byte_buffer encode(const Value& value) {
  return encode_canonical<typename codec_detail::schema_of<Value>::type>(
      [&](auto root) { binding::write(root, value); });
}

template <class Value>
result<Value> decode(byte_view bytes) {
  if (!has_canonical_marker(bytes)) return failure("a message about addresses is not in the canonical encoding");
  return decode_canonical<typename codec_detail::schema_of<Value>::type>(
      bytes, {.max_bytes = codec_detail::max_bytes}, [](auto root) { return binding::read<Value>(root); });
}

#define TROUPE_CODEC(value, schema)                                                                                    \
  template <>                                                                                                          \
  struct codec_detail::schema_of<value> {                                                                              \
    using type = wire::address::schema;                                                                                \
  };                                                                                                                   \
  template byte_buffer encode(const value&);                                                                           \
  template result<value> decode<value>(byte_view);
TROUPE_CODEC(lease_record, LeaseRecord)
TROUPE_CODEC(lease_message, LeaseMessage)
TROUPE_CODEC(tracking_results, TrackingResults)
TROUPE_CODEC(command::address_report, Report)
#undef TROUPE_CODEC

} // namespace troupe::address
