// The bytes of values that commands, records and answers embed as Data. The codec.cpp of messages/address,
// messages/outages and messages/replication list the types.
#pragma once

#include "messages/types/bytes.hpp"
#include "messages/types/result.hpp"

namespace troupe::embedded {

template <class Value>
byte_buffer encode(const Value& value);
template <class Value>
result<Value> decode(byte_view bytes);

} // namespace troupe::embedded
