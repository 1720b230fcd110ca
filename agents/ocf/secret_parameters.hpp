#pragma once

namespace troupe::agents::ocf {

// The names of the parameters whose values are secrets, separated by spaces. Unset if there are none. An agent needs it
// to mask output that does not pass through the daemon.
inline constexpr const char* secret_parameters_variable = "TROUPE_SECRET_PARAMETERS";

} // namespace troupe::agents::ocf
