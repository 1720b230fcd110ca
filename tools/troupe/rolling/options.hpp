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

inline verdict stop_because(std::string reason) {
  return {result_kind::blocked, std::move(reason)};
}

inline const console::member_line* find_member(const console::cluster_status& c, const node_name& node) {
  const auto m = std::ranges::find(c.members, node, &console::member_line::node);
  return m == c.members.end() || !m->configured ? nullptr : &*m;
}

} // namespace troupe::cli::rolling
