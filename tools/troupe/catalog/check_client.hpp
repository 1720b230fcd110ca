// Runs checks on the nodes through the local daemon (messages/console/checks.hpp).
#pragma once

#include "tools/client/ask.hpp"

#include <functional>

namespace troupe::cli::catalog {

struct check_job {
  node_name node;
  console::check_task task{};
  std::string subject; // a resource or a device
  duration time_limit{};
  std::string interface{};   // of check_task::new_address
  bool mostly_waits = false; // as an address does for its neighbours, so several such jobs may overlap
};

struct check_report {
  node_name node;
  console::check_task task{};
  std::string subject; // empty for check_kind::node
  console::check_line line;
};

struct cluster_view {
  node_name self;
  console::cluster_status status;
  config::cluster configuration;
  log_index entry; // of the log; a node must have reached it before it checks anything
  bool has_quorum = false;
};
int with_cluster_view(const talk_options& o, const std::function<int(const cluster_view&)>& use);

// Each node runs one agent at a time, and each device is tested by one node at a time, because many allow only one
// session. A node that is offline or does not answer gets one `unchecked` report. Calls `use` unless the daemon
// refuses.
int run_checks(const talk_options& o, const cluster_view& view, const std::vector<check_job>& jobs,
               const std::function<int(std::vector<check_report>)>& use);

} // namespace troupe::cli::catalog
