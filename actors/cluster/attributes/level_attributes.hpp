// The cluster attributes of the automatic raise of the level (actors/supervisor/upgrade/level_raise.hpp).
//
// They are ordinary attributes, because the previous release must store them and keep them through a downgrade. For
// the same reason they are not in `reserved_attributes`, which kernel rules read.
#pragma once

#include "messages/command/records.hpp"

namespace troupe::cluster {

inline constexpr std::string_view hold_level_attribute = "hold-level";          // set by an operator
inline constexpr std::string_view level_raise_attribute = "troupe-level-raise"; // set by the leader

inline attribute_key cluster_attribute_key(std::string_view name) {
  return {.lasts = command::lifetime::forever, .name = std::string(name)};
}

} // namespace troupe::cluster
