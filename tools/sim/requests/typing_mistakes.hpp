// Configurations with a conflict, which the daemon must refuse. Each added section has a name that says so.
#pragma once

#include "messages/config/config.hpp"
#include "messages/types/ids.hpp"
#include "messages/types/random.hpp"

namespace troupe::sim {

inline constexpr std::string_view mistyped_prefix = "mistyped-";

// A change that `shared` and `shared-plugs` allow replaces this version. It passes the daemon's check, and the kernel
// then refuses it as stale, so that the simulated cluster never has to run it.
inline constexpr log_index unknown_version{std::uint64_t{1} << 62};

[[nodiscard]] config::cluster with_typing_mistake(config::cluster c, random_source& random);

} // namespace troupe::sim
