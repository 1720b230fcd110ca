// The bytes of the values of outage.hpp. Records and answers embed them as Data.
#pragma once

#include "messages/outages/outage.hpp"
#include "messages/types/bytes.hpp"

namespace troupe::outages {

// For record, account, availability, absence, quorum_gap and news.
template <class Value>
byte_buffer encode(const Value& value);
template <class Value>
result<Value> decode(byte_view bytes);

} // namespace troupe::outages
