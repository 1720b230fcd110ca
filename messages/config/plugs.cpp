#include "messages/config/plugs.hpp"

#include "messages/types/text.hpp"

#include <algorithm>

namespace troupe::config {

std::vector<std::string> plugs_in(std::string_view text, const fence_device& d) {
  std::string_view separator = ",";
  if (auto given = d.params.find("plug_separator"); given != d.params.end() && !given->second.empty())
    separator = given->second;
  std::vector<std::string> out;
  for (std::size_t at = 0; at <= text.size();) {
    auto end = std::min(text.find(separator, at), text.size());
    if (auto part = trimmed(text.substr(at, end - at)); !part.empty()) out.emplace_back(part);
    at = end + separator.size();
  }
  if (out.empty()) out.emplace_back();
  return out;
}

} // namespace troupe::config
