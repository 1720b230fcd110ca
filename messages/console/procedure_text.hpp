// The progress of restarts and rolling updates, for `status`, `why` and the history.
#pragma once

#include "messages/command/procedures.hpp"

#include <string>
#include <string_view>

namespace troupe::console {

// For JSON.
std::string_view restart_state_name(command::restart_state state);
std::string_view rolling_step_name(command::rolling_step step);

std::string restart_text(const command::restart_progress& p); // "aborted: db failed on n2"
std::string rolling_text(const command::rolling_progress& p); // "at n2 (drain), 2 nodes left"

} // namespace troupe::console
