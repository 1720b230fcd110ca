// The bytes of the values of addresses. Commands and records embed them as Data.
#pragma once

#include "messages/address/report.hpp"
#include "messages/types/bytes.hpp"

namespace troupe::address {

// For lease_record, lease_message, tracking_results and command::address_report.
template <class Value>
byte_buffer encode(const Value& value);
template <class Value>
result<Value> decode(byte_view bytes);

} // namespace troupe::address
