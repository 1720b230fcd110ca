// Cap'n Proto 0.9 compares a C string with a kj::StringPtr in its own headers, and relies on reversed operators for
// that. C++23 does not reverse an operator== that has a matching operator!= (P2468). meson.build includes this file
// first.
#pragma once

#include <concepts>

namespace kj {

class StringPtr;

// Templates, so that StringPtr may be incomplete here.
template <std::same_as<StringPtr> Text>
bool operator==(const char* left, const Text& right) {
  return Text(left) == right;
}

template <std::same_as<StringPtr> Text>
bool operator!=(const char* left, const Text& right) {
  return Text(left) != right;
}

} // namespace kj
