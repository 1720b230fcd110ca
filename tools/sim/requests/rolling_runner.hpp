// The client of `troupe rolling`, and the command that it runs on each node.
//
// The command patches the machine for some seconds, and may then reboot it. It can fail, the client can die, and the
// node can be fenced or lose its power in the middle.
#pragma once

#include "tools/sim/requests/workplace.hpp"

namespace troupe::sim {

// Serves the operation until it ends or the machine `where` loses its power.
void start_rolling_runner(const workplace& at, machine_index where, log_index operation, random_source random);

// `troupe rolling --cancel --force` for an open update.
command::operation_reported release_of(const operations::record& update);

} // namespace troupe::sim
