// Pacemaker's exit codes, and the error that ends a command with one of them.
#pragma once

#include <stdexcept>
#include <string>

namespace troupe::agent_commands {

enum exit_code : int {
  ok = 0,
  error = 1,
  unimplemented = 3,
  not_permitted = 4,
  usage = 64,
  disconnected = 102,
  no_such = 105,
  already_exists = 108,
  timed_out = 124
};

// Output is collected until a command ends, so a command that throws this prints no partial answer.
struct command_error : std::runtime_error {
  command_error(exit_code status, const std::string& why)
    : std::runtime_error(why)
    , code(status) {}
  exit_code code;
};

} // namespace troupe::agent_commands
