// Returns control to the old manager after a failed step, so that the cluster is not left without failover.
//
// The old manager leaves maintenance only when the new one cannot act, now or after a reboot.
#pragma once

#include "tools/troupe/takeover/session.hpp"

namespace troupe::cli::takeover {

// For a run that has paused the old manager. Throws the reason if the return is not safe, or fails.
void return_control(session& s);

} // namespace troupe::cli::takeover
