// An unfinished rolling update, as the `rolling` directive shows it.
#pragma once

#include "tools/troupe/rolling/options.hpp"

namespace troupe::cli::rolling {

std::optional<command::rolling_progress> stored_progress(const console::cluster_status& c);

// Why this run must not continue it; empty: it may.
std::string conflict(const options& o, const console::node_status& s, const command::rolling_progress& p);

} // namespace troupe::cli::rolling
