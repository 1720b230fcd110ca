// Values that all JSON output builds in the same way.
#pragma once

#include "messages/console/resource_cause.hpp"

#include <nlohmann/json.hpp>

#include <optional>
#include <string_view>

namespace troupe::cli {

inline nlohmann::ordered_json text_or_null(std::string_view text) {
  return text.empty() ? nlohmann::ordered_json() : nlohmann::ordered_json(text);
}

inline nlohmann::ordered_json cause_json(const std::optional<console::resource_cause>& cause) {
  if (!cause) return nullptr;
  return {{"kind", cause->kind},
          {"resource", cause->resource.text},
          {"node", text_or_null(cause->node.text)},
          {"what", cause->what},
          {"next_command", text_or_null(cause->next_command)}};
}

template <class Lines, class Convert>
nlohmann::ordered_json list_of(const Lines& lines, Convert convert) {
  auto out = nlohmann::ordered_json::array();
  for (const auto& line : lines) out.push_back(convert(line));
  return out;
}

} // namespace troupe::cli
