// The warning after a configuration change that refers to a secret without a value.
#pragma once

#include "tools/troupe/daemon_link.hpp"

namespace troupe::cli {

// Prints the daemon's findings about such secrets, for the sections that differ from the version `replaced`. Asks
// nothing if `applied` refers to no secret.
void warn_of_unset_secrets(const talk_options& o, const config::cluster& applied, std::uint64_t replaced);

} // namespace troupe::cli
