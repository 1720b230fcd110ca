// Values that all JSON output builds in the same way.
#pragma once

#include <nlohmann/json.hpp>

#include <string_view>

namespace troupe::cli {

inline nlohmann::ordered_json text_or_null(std::string_view text) {
  return text.empty() ? nlohmann::ordered_json() : nlohmann::ordered_json(text);
}

template <class Lines, class Convert>
nlohmann::ordered_json list_of(const Lines& lines, Convert convert) {
  auto out = nlohmann::ordered_json::array();
  for (const auto& line : lines) out.push_back(convert(line));
  return out;
}

} // namespace troupe::cli
