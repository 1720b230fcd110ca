// A value or the reason why there is none. For failures that the
// caller must look at; a bug of ours is an assertion, a diagnostic of a file is conf's.
#pragma once

#include <expected>
#include <string>

namespace troupe {

struct error {
  std::string text; // one sentence: what failed and, where one exists, the way out
  bool operator==(const error&) const = default;
};

template <class T>
using result = std::expected<T, error>;

inline std::unexpected<error> failure(std::string text) {
  return std::unexpected(error{std::move(text)});
}

} // namespace troupe
