// The client's part of a rolling update: it requests the operation, and logs in and runs the command when asked.
#pragma once

#include "tools/troupe/rolling/options.hpp"

namespace troupe::cli::rolling {

// `earlier`: the update to resume. Returns the exit status.
int run_update(const options& o, const node_name& self, const std::optional<command::rolling_progress>& earlier);

} // namespace troupe::cli::rolling
