// Runs PostgreSQL's programs. They inherit nothing of the agent's environment, which has the password.
#pragma once

#include "tools/postgresql/settings.hpp"

#include <functional>
#include <vector>

namespace troupe::postgresql {

using command_line = std::vector<std::string>;

// Returns the last line of its output, and throws if it fails. If `on_line` throws, the program is killed.
std::string run_program(const command_line& command, const std::function<void(const std::string&)>& on_line = {});

// By the configuration files, which a server that runs may not have applied.
[[nodiscard]] std::string configured_value(const settings& set, const std::string& name);

// In a session of its own, with its output appended to the file. Returns its PID.
int launch_program(const command_line& command, const fs::path& output);

// Runs `work` in a copy of this process that outlives the action. Returns its PID, which is also its process group.
int run_in_background(const std::function<void()>& work);

} // namespace troupe::postgresql
