// Configurations with a conflict, which the daemon must refuse. Each added section has a name that says so.
#pragma once

#include "messages/config/config.hpp"
#include "messages/types/random.hpp"

namespace troupe::sim {

inline constexpr std::string_view mistyped_prefix = "mistyped-";

[[nodiscard]] config::cluster with_typing_mistake(config::cluster c, random_source& random);

} // namespace troupe::sim
