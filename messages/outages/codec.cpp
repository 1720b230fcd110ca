#include "messages/outages/codec.hpp"

#include "messages/binding/binding.hpp"
#include "messages/wire_format.hpp"

#include <outage.capnp.h>

namespace troupe::outages {

namespace codec_detail {

constexpr std::size_t max_bytes = std::size_t{16} << 20;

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
  if (!has_canonical_marker(bytes)) return failure("a record of an outage is not in the canonical encoding");
  return decode_canonical<typename codec_detail::schema_of<Value>::type>(
      bytes, {.max_bytes = codec_detail::max_bytes}, [](auto root) { return binding::read<Value>(root); });
}

#define TROUPE_CODEC(value, schema)                                                                                    \
  template <>                                                                                                          \
  struct codec_detail::schema_of<value> {                                                                              \
    using type = wire::outage::schema;                                                                                 \
  };                                                                                                                   \
  template byte_buffer encode(const value&);                                                                           \
  template result<value> decode<value>(byte_view);
TROUPE_CODEC(record, Record)
TROUPE_CODEC(account, Account)
TROUPE_CODEC(availability, Availability)
TROUPE_CODEC(absence, Absence)
TROUPE_CODEC(quorum_gap, QuorumGap)
TROUPE_CODEC(news, News)
#undef TROUPE_CODEC

} // namespace troupe::outages
