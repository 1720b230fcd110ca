// Puts a value of codec.hpp into a Data field, and takes it out.
#pragma once

#include "messages/capnp_guard.hpp"
#include "messages/embedded/codec.hpp"
#include "messages/operations/wire.hpp"

namespace troupe::embedded {

template <class Value>
operations::data_field as_data(const Value& value) {
  return {encode(value)};
}

template <class Value>
Value from_data(capnp::Data::Reader data) {
  auto read = decode<Value>(std::as_bytes(std::span(data.begin(), data.size())));
  if (!read) throw malformed{read.error().text};
  return std::move(*read);
}

} // namespace troupe::embedded
