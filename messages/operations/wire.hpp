// Puts a value of codec.hpp into a Data field, and takes it out.
#pragma once

#include "messages/operations/codec.hpp"

#include <capnp/blob.h>

namespace troupe::operations {

// Converts to the field's type for as long as it lives.
struct data_field {
  byte_buffer bytes;
  operator capnp::Data::Reader() const { return {reinterpret_cast<const kj::byte*>(bytes.data()), bytes.size()}; }
};

template <class Value>
data_field as_data(const Value& value) {
  return {to_bytes(value)};
}

template <class Value>
Value from_data(capnp::Data::Reader data) {
  return from_bytes<Value>(std::as_bytes(std::span(data.begin(), data.size())));
}

} // namespace troupe::operations
