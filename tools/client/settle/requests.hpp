// Whether a request has had its effect, judged from a status that a command already has.
#pragma once

#include "actors/console/health/request_results.hpp"

namespace troupe::cli::settle {

using console::assess_request;

} // namespace troupe::cli::settle
