// The disks behind a fence device with agent = "sbd". Pure.
#pragma once

#include "actors/cluster/state.hpp"

namespace troupe::supervisor {

// True if the target's sbd would not act on a message from the executor.
bool sbd_ignores(const cluster::state& s, const config::fence_device& d, const node_name& executor,
                 const node_name& target);

// With SBD_PACEMAKER=no, sbd resets its node when it can read none of one or two disks, or no majority of three.
bool next_disk_failure_resets(const cluster::state& s, const config::fence_device& d);

} // namespace troupe::supervisor
