// Turns the calling process into the program: its user, directory and environment.
#pragma once

#include "agents/plain_command/settings.hpp"
#include "tools/run_command/answer.hpp"

#include <sys/types.h>

namespace troupe::run_command {

using agents::plain_command::settings;

struct account {
  std::string name, home;
  uid_t user = 0;
  gid_t group = 0;
};

struct launch {
  std::vector<std::string> arguments;
  std::string directory;
  account runs_as;
  bool switches_user = false;
  std::map<std::string, std::string> environment;
  std::uint32_t open_files = 0; // 0: unchanged
};

// `path` is the PATH of the program, unless `given` has one.
std::expected<launch, answer> prepare_launch(const settings& given, const std::string& path);

// Takes the limit, the user and the directory, and returns the file of the program. The user's own rights decide.
std::expected<std::string, answer> enter(const launch& how);

// Returns only if the program cannot be run.
answer execute(launch how);

} // namespace troupe::run_command
