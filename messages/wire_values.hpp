// Conversions of single values that all codecs share.
#pragma once

#include "messages/capnp_guard.hpp"
#include "messages/config/config.hpp"

#include <cstring>

namespace troupe {

template <class Enum>
  requires std::is_enum_v<Enum>
std::uint8_t to_wire(Enum value) {
  return static_cast<std::uint8_t>(value);
}
inline std::int64_t to_wire(stamp at) {
  return at.time_since_epoch().count();
}
inline stamp stamp_from(std::int64_t milliseconds) {
  return stamp{std::chrono::milliseconds{milliseconds}};
}

inline void set_bytes(capnp::Data::Builder out, byte_view in) {
  TROUPE_ASSERT(out.size() == in.size(), "the builder was made for these bytes");
  if (!in.empty()) std::memcpy(out.begin(), in.data(), in.size());
}

inline void bounded(std::size_t size, std::size_t max, const char* what) {
  if (size > max)
    throw malformed{std::to_string(size) + " " + what + ", at most " + std::to_string(max) + " are allowed"};
}

// An empty name is a name here: which fields need one is the kernel's business.
template <class Name>
Name name_from(capnp::Text::Reader text, const char* what) {
  return Name{text_from(text, config::max_name, what)};
}

inline capnp::Text::Reader text_reader(const std::string& text) {
  return {text.c_str(), text.size()};
}

inline byte_view bytes_in(capnp::Data::Reader data) {
  return std::as_bytes(std::span(data.begin(), data.size()));
}

// Unwraps the result of a nested decoder.
template <class Value>
Value or_malformed(result<Value> decoded) {
  if (!decoded) throw malformed{decoded.error().text};
  return std::move(*decoded);
}

} // namespace troupe
