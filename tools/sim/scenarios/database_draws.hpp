// The draw `by-position`: a replicated database, and the incidents in which a failover could lose its commits.
#pragma once

#include "messages/config/config.hpp"
#include "messages/types/random.hpp"

namespace troupe::sim {

inline constexpr std::string_view by_position_draw = "by-position";
inline constexpr std::string_view drawn_database = "sql"; // the resource

void add_database(config::cluster& c, random_source& random);

} // namespace troupe::sim
