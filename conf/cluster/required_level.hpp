// The cluster level that a configuration needs. A member at a lower level could not read the key, or would ignore it.
#pragma once

#include "messages/config/config.hpp"
#include "messages/level.hpp"

namespace troupe::conf {

struct level_requirement {
  std::uint32_t level = oldest_level;
  std::string key{}; // "resource.db.promotable.by-position"; empty for oldest_level
};

// The first of the keys that need the highest level.
level_requirement required_level(const config::cluster& c);

} // namespace troupe::conf
