#include "messages/config/plugs.hpp"

#include <algorithm>

namespace troupe::config {

std::vector<std::string> plugs_in(std::string_view text, const fence_device& d) {
  std::string_view separator = ",";
  if (auto given = d.params.find("plug_separator"); given != d.params.end() && !given->second.empty())
    separator = given->second;
  std::vector<std::string> out;
  for (std::size_t at = 0; at <= text.size();) {
    auto end = std::min(text.find(separator, at), text.size());
    auto part = text.substr(at, end - at);
    if (auto first = part.find_first_not_of(" \t"); first != std::string_view::npos)
      out.emplace_back(part.substr(first, part.find_last_not_of(" \t") - first + 1));
    at = end + separator.size();
  }
  if (out.empty()) out.emplace_back();
  return out;
}

} // namespace troupe::config
