#include "agents/fence/network_fencing.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cctype>

namespace troupe::agents::fence {

namespace network_detail {

bool is_network_fencing(std::string_view name) {
  return name == "network-fencing" || name == "network_fencing";
}

bool is_disabled(std::string value) {
  std::ranges::transform(value, value.begin(), [](unsigned char c) { return static_cast<char>(std::tolower(c)); });
  return value.empty() || value == "0" || value == "no" || value == "off" || value == "false";
}

} // namespace network_detail

std::string network_fencing_problem(std::string_view agent, const config::parameters& params) {
  for (const auto& [name, value] : params)
    if (network_detail::is_network_fencing(name) && !network_detail::is_disabled(value))
      return fmt::format("{} with the parameter {} reports \"off\" while the machine may still run", agent, name);
  return {};
}

void drop_disabled_network_fencing(config::parameters& params) {
  std::erase_if(params, [](const auto& each) {
    return network_detail::is_network_fencing(each.first) && network_detail::is_disabled(each.second);
  });
}

} // namespace troupe::agents::fence
