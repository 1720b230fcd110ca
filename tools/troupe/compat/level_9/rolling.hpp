// `troupe rolling` below level 10: the client takes all steps, and keeps its progress in the `rolling` directive.
#pragma once

#include "tools/troupe/rolling/options.hpp"

namespace troupe::cli::rolling {

// `stored`: the update to resume. Returns the exit status.
int run_update_in_client(const options& o, const console::node_status& s,
                         const std::optional<command::rolling_progress>& stored);

} // namespace troupe::cli::rolling
