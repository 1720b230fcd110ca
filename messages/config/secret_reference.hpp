// A parameter whose value is not in the configuration: `password = { secret = "ipmi" }`. In a config::parameters its
// value is a reference, which no text that people write looks like. The value itself lies sealed for each node in an
// attribute of that node (conf/sealed.hpp), and is put in its place when the agent is called
// (agents/secret_processes.hpp).
#pragma once

#include <string>
#include <string_view>

namespace troupe::config {

inline constexpr std::string_view secret_mark = "\x01secret:";
inline constexpr std::string_view secret_attribute = "secret/"; // and its name

inline std::string secret_reference(const std::string& name) {
  return std::string(secret_mark) + name;
}
// The name of the secret that a value refers to; empty: it is a value as others.
inline std::string_view secret_in(std::string_view value) {
  return value.starts_with(secret_mark) ? value.substr(secret_mark.size()) : std::string_view{};
}

} // namespace troupe::config
