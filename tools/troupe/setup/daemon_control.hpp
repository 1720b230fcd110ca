// Starts and stops the local daemon, through systemd or directly.
#pragma once

#include "tools/troupe/setup/local_node.hpp"

namespace troupe::cli::setup {

bool is_running(const local_node& node);

// Finds what would keep the daemon from starting, before anything is changed.
result<void> check_can_start(const local_node& node);

// Returns when the daemon answers. Also enables its unit.
result<void> start_daemon(const local_node& node);

// Starts the daemon of a node that is already in a cluster, unless it is running.
result<void> resume_member(const local_node& node);

// Only for a daemon that is in no cluster, or is leaving one.
result<void> stop_daemon(const local_node& node);

result<console::node_status> wait_until_online(const local_node& node);

} // namespace troupe::cli::setup
