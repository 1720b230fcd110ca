// What a report says about an agent's call besides its exit code: for alerts, and as the cause of a failure.
#pragma once

#include "agents/processes.hpp"
#include "messages/command/command.hpp"

namespace troupe::resource {

// The output is kept only if the call has `failed`.
command::call_details details_of(const agents::outcome& how, duration elapsed, bool failed);

} // namespace troupe::resource
