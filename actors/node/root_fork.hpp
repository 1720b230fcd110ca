// The root's part in resolving a forked log. The stale node stops its resources, ends the actors that use the log, sets
// its data aside, and joins again with an empty journal. Both sides report the fork in the log that remains. The stale
// node withdraws the report when an operator has deleted the copy.
#pragma once

#include "actors/consensus/forks/fork_messages.hpp"
#include "actors/node/root.hpp"

namespace troupe::node {

struct fork_disk_result {
  enum class step : std::uint8_t { listed, set_aside, marker_read } after{};
  env::disk_result result;
};

void on_start_blocked(root_actor* self, const consensus::start_is_blocked& blocked);
void on_fork_decided(root_actor* self, const consensus::fork_decided& fork);
void stop_stale_resources(root_actor* self); // does nothing unless this node is giving up its log
void on_stale_resources_stopped(root_actor* self, const resource::all_stopped& done);
void on_stale_actor_ended(root_actor* self);
void on_fork_disk(root_actor* self, const fork_disk_result& done);
void on_fork_time(root_actor* self);

} // namespace troupe::node
