// Keeps a new cluster from being formed next to a Pacemaker that manages resources.
#pragma once

#include "messages/types/result.hpp"

namespace troupe::cli::takeover {

// Succeeds if Pacemaker is not running on this machine, is in maintenance mode, or has no resources.
result<void> check_pacemaker_inactive();

} // namespace troupe::cli::takeover
