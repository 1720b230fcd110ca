// The result of an action.
#pragma once

#include "agents/ocf/exit_codes.hpp"

namespace troupe::run_command {

using agents::ocf::code;

struct answer {
  code is = code::success;
  std::string reason{}; // every user can read it
  std::string output{}; // the program's last lines
};

} // namespace troupe::run_command
