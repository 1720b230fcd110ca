// The command line of `troupe rolling`.
#pragma once

#include "tools/client/settle/wait.hpp"
#include "tools/client/ssh.hpp"

namespace troupe::cli::rolling {

using settle::result_kind, settle::verdict;

struct options : talk_options {
  std::vector<std::string> words; // of the operator's command
  std::vector<std::string> nodes, excluded;
  std::string ssh = default_ssh;
  std::string reason;
  duration pause = std::chrono::seconds{10};
  bool expect_reboot = false, allow_outage = false;
  bool resume = false, skip = false, cancel = false, force = false;
};

} // namespace troupe::cli::rolling
