// [environment] of node.toml: variables for the agents, checks and alert programs of one node.
#pragma once

#include "conf/toml/reader.hpp"

#include <map>

namespace troupe::conf {

inline constexpr const char* default_node_file = "/etc/troupe/node.toml";
inline constexpr std::size_t max_variables = 256;
inline constexpr std::size_t max_variable_name = 255;   // bytes
inline constexpr std::size_t max_variable_value = 8192; // bytes

struct variable_fault {
  std::string what, fix; // never with the value, which may be a password
};
std::optional<variable_fault> check_variable(std::string_view name, std::string_view text);

converter<std::map<std::string, std::string>> as_environment();
converter<std::uint32_t> as_umask(); // three octal digits, as a string

// Reads only [environment], so it resolves no host name. Nothing if the text is not TOML, or the table is not valid.
std::optional<std::map<std::string, std::string>> environment_in(std::string_view node_text);

// For commands that run an agent or an alert themselves. Empty if this user cannot read the default node.toml.
std::map<std::string, std::string> local_environment();

// For reports. A file that has variables is written again from its values, without comments.
std::string without_environment_values(const std::string& node_text);

} // namespace troupe::conf
