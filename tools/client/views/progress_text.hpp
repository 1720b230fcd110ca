// What remains to be done after the cluster has recorded a standby, move, start or stop request.
#pragma once

#include "actors/console/health/request_results.hpp"

#include <string>

namespace troupe::cli {

inline constexpr const char* follow_progress = "Run `troupe status` to follow the progress.";

// `cluster` is the status after the request. Names the obstacles that the status shows; `troupe why` knows the others.
std::string progress_text(const console::cluster_status& cluster, const command::directive& request);

using console::request_obstacle;

} // namespace troupe::cli
