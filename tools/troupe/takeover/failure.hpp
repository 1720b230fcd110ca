// A takeover is a long sequence of calls, and any failure ends it in the same way. So a failure is thrown, and the
// command catches it.
#pragma once

#include "messages/types/result.hpp"

#include <stdexcept>

namespace troupe::cli::takeover {

struct step_failure : std::runtime_error {
  using std::runtime_error::runtime_error;
};

template <class T>
T must(result<T> outcome) {
  if (!outcome) throw step_failure(outcome.error().text);
  return std::move(*outcome);
}

} // namespace troupe::cli::takeover
