// `troupe restart` below level 10: the restart is a directive without a result, so the client checks and infers it.
#pragma once

#include "tools/troupe/daemon_link.hpp"

namespace troupe::cli::compat {

int restart_by_directive(const talk_options& o, const command::directive& what, const console::node_status& s);

} // namespace troupe::cli::compat
