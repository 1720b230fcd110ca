// `troupe report` sets this variable for the commands that it runs. They then ask as a read-only user does, because
// only the daemon knows the secrets that must be masked.
#pragma once

namespace troupe::cli {

inline constexpr const char* read_only_variable = "TROUPE_READ_ONLY";

} // namespace troupe::cli
