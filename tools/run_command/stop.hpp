// Finds and ends the processes of a started program.
#pragma once

#include "messages/types/time.hpp"
#include "tools/run_command/record.hpp"

namespace troupe::run_command {

// Those of `roots` that still run, and all their running descendants.
result<std::vector<process_stat>> with_descendants(const std::vector<process_stat>& roots);

// Sends SIGTERM to the program and all that it has started, and SIGKILL from `kill_at` on. Returns when all are gone,
// including the supervisor. The timeout of the action is the only limit.
// Fails instead of killing a client such as `docker run`, because its container would keep running.
result<void> end_processes(const processes& started, instant kill_at);

} // namespace troupe::run_command
