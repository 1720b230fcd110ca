// [environment] of node.toml: variables for the agents, checks and alert programs of one node.
#pragma once

#include "conf/toml/reader.hpp"

#include <map>

namespace troupe::conf {

inline constexpr std::size_t max_variables = 256;
inline constexpr std::size_t max_variable_name = 255;   // bytes
inline constexpr std::size_t max_variable_value = 8192; // bytes

struct variable_fault {
  std::string what, fix; // never with the value, which may be a password
};
std::optional<variable_fault> check_variable(std::string_view name, std::string_view text);

converter<std::map<std::string, std::string>> as_environment();

} // namespace troupe::conf
