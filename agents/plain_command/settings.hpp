// The parameters of ocf:troupe:command. The agent and `troupe check` read them with the same code. Pure.
#pragma once

#include "messages/config/config.hpp"
#include "messages/types/result.hpp"

namespace troupe::agents::plain_command {

inline constexpr std::string_view agent_name = "ocf:troupe:command";
inline constexpr std::string_view variable_prefix = "env_";

struct settings {
  std::vector<std::string> arguments; // [0] is the program
  std::string user;                   // empty: the user of the daemon
  std::string directory = "/";
  std::map<std::string, std::string> variables;
  std::uint32_t open_files = 0; // 0: the limit of the daemon's agents
};

struct parameter_fault {
  std::string parameter, what, fix;
};

// Splits a command line as a POSIX shell does, and refuses what needs a shell. For every option that takes a command.
std::expected<std::vector<std::string>, parameter_fault> read_arguments(std::string_view line);

// For the parameters that programs and containers have in common: env_NAME and open_files. Any other one passes.
std::optional<parameter_fault> check_shared_parameter(const std::string& name, const std::string& value);

// A secret is given as its reference. It is refused where other users could read its value.
std::expected<settings, parameter_fault> read_settings(const config::parameters& given);

} // namespace troupe::agents::plain_command
