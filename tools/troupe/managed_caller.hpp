// Whether the cluster itself runs this command.
#pragma once

namespace troupe::cli {

// True in an agent, check, hook, alert, program or systemd unit of the cluster. Such a caller must not wait for a stop
// by default, because that stop may be waiting for the caller.
bool is_managed_caller();

} // namespace troupe::cli
