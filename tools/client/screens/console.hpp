// The console: brings together what the daemon says, the keys, and the terminal.
#pragma once

#include <string>

namespace troupe::screens {

struct console_options {
  std::string socket;
  bool readonly = false;
};

// Until somebody quits. Empty, or why it cannot be shown.
std::string run_console(const console_options& o);

} // namespace troupe::screens
