// The supervisor is the parent of the program. It relays the output, records the exit status, and adopts the processes
// that the program leaves behind. It never restarts or signals anything, and exits after the last of them.
//
// Both stay in the cgroup and the session of the start action. The daemon therefore notices an exit by its own watch,
// and verifies each stop. A transient unit was rejected: it needs systemd and root, and other users can read its
// environment.
#pragma once

#include "tools/run_command/launch.hpp"
#include "tools/run_command/record.hpp"

namespace troupe::run_command {

inline constexpr const char* supervisor_name = "troupe-command"; // in /proc/PID/stat

struct supervision {
  std::string resource;
  launch how;
  std::vector<std::string> secrets; // the values to mask
};

// Returns when the program has been executed, or has failed to be. It is never executed without a record.
answer start_supervised(const supervision& job, const record& to);

// "exited with status 3", "was killed by signal 9 (Killed)"
std::string exit_description(int wait_status);

} // namespace troupe::run_command
