// `troupe rolling`: drains one node after the other, while a client runs a command on each.
#pragma once

#include "messages/command/procedures.hpp"
#include "messages/operations/common.hpp"

namespace troupe::operations {

struct rolling_update_progress {
  command::rolling_step step{};
  std::vector<node_name> remaining{}; // the current node comes first
  drain_progress drain{};
  bool operator==(const rolling_update_progress&) const = default;
};

struct rolling_update {
  using progress = rolling_update_progress;
  static constexpr std::string_view kind = "rolling-update";
  static constexpr std::optional<config::right> needed_right = config::right::standby;
  static constexpr bool has_findings = true;

  std::vector<node_name> nodes{};
  bool allow_outage = false;
  bool operator==(const rolling_update&) const = default;
};

// From the client that runs the command.
struct rolling_report {
  node_name node{};
  bool operator==(const rolling_report&) const = default;
};

description describe(const rolling_update& what, const rolling_update_progress& p);
std::string explain(const rolling_update& what, const cause& c);

} // namespace troupe::operations
