// A replica answers queries only if five of its limits are at least those of the primary that wrote its WAL.
#pragma once

#include "tools/postgresql/settings.hpp"

#include <map>

namespace troupe::postgresql {

using limits = std::map<std::string, std::uint64_t>; // by setting

// As of the last WAL that the server has read.
[[nodiscard]] limits needed_limits(const settings& set);
// Those that the configuration does not reach.
[[nodiscard]] limits missing_limits(const settings& set);

} // namespace troupe::postgresql
