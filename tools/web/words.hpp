// Small things that all JSON for the browser has.
#pragma once

#include "tools/client/views/view.hpp"

#include <nlohmann/json.hpp>

#include <string_view>

namespace troupe::web {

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

template <class Lines, class Convert>
nlohmann::ordered_json list_of(const Lines& lines, Convert convert) {
  auto out = nlohmann::ordered_json::array();
  for (const auto& line : lines) out.push_back(convert(line));
  return out;
}

} // namespace troupe::web
