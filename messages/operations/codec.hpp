// The bytes of the values of operations. Commands, records and console messages embed them as Data.
#pragma once

#include "messages/operations/summary.hpp"
#include "messages/types/bytes.hpp"

namespace troupe::operations {

// For request, change, record, summary, explained_cause, verdict, and the three commands of operation.hpp.
template <class Value>
byte_buffer to_bytes(const Value& value);
template <class Value>
Value from_bytes(byte_view bytes); // throws `malformed`

// The value is within the limits of its schema, so it can be decoded again.
template <class Value>
bool is_encodable(const Value& value);

} // namespace troupe::operations
