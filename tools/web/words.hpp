// Small things that all JSON for the browser has.
#pragma once

#include "tools/client/views/json_values.hpp"
#include "tools/client/views/view.hpp"

#include <string_view>

namespace troupe::web {

using cli::list_of;

inline std::string_view word_of(cli::health h) { // a class of the page's style
  switch (h) {
  case cli::health::danger: return "danger";
  case cli::health::bad: return "bad";
  case cli::health::busy: return "busy";
  case cli::health::off: return "off";
  case cli::health::good: return "good";
  }
  return "bad";
}

} // namespace troupe::web
