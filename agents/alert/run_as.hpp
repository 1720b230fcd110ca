// Runs a command as another user.
//
// A user lookup can block on a directory server, so the daemon must not do it. Instead the calling program is started
// again with a hidden option. That process looks up the user, drops its privileges, and executes the command, all
// within the command's timeout. A command with TROUPE_CONTROL also gets the group `troupe` (docs/reference/alerts.md).
#pragma once

#include "agents/processes.hpp"

namespace troupe::agents::alert {

// Keeps variables such as LD_LIBRARY_PATH without effect while the process is still root.
inline constexpr std::string_view variable_prefix = "TROUPE_PASS_";

command as_user(const std::string& user, command run);

// Call this first in main(). It returns only if the process was not started by as_user().
void run_as_user_if_requested(int argc, char** argv);

} // namespace troupe::agents::alert
