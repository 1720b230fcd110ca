// The commands by which resource agents made for Pacemaker speak to their cluster, answered by the daemon that runs the
// agent. One program; the name under which it is called says which command it is. The executor puts the folder of these
// names first in an agent's PATH, and the daemon's socket into its environment.
//
// Only what agents call is here (docs/ARCHITECTURE.md, "Agents"); anything else is refused, so that nobody believes it
// done. Which calls these are, of all agents of Debian, stands in calls.txt, and a test goes through them.
#pragma once

#include "messages/console/console.hpp"
#include "tools/agent_commands/orders.hpp"

#include <string>

namespace troupe::agent_commands {

// Exit codes as agents know them from Pacemaker.
enum exit_code : int {
  ok = 0,
  error = 1,
  unimplemented = 3,
  usage = 64,
  no_such = 105,
  disconnected = 102,
  timed_out = 124
};

int say_why(const std::string& why, int code); // on stderr; returns the code

// Carries it out, and prints the answer as the command of Pacemaker would. An exit code.
int carry_out(const order& what, const surroundings& from);

// Some answer of the daemon; or why there is none, which is said, and told by the exit code.
struct heard {
  int code = ok;
  console::answer what;
};
heard ask_daemon(const console::request& r);

// crm_mon -d: leaves the process that writes the file behind, and returns. monitor.cpp
int watch_cluster(const monitor_order& how);

} // namespace troupe::agent_commands
