// Fence agents of the older kind, "external/...", whose work a fence_* agent does as well.
#pragma once

#include "messages/config/config.hpp"

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace troupe::pacemaker::import_cib {

struct successor {
  std::string agent; // "fence_ipmilan"
  // As it has them. Whom it fences, and what it calls them, is under the peer's own names: pcmk_host_list,
  // pcmk_host_map.
  config::parameters params;
  std::vector<std::string> lost;  // names of parameters that have no counterpart
  std::vector<std::string> to_do; // what only the owner knows, each a sentence
};
// `params`: as the older one has them.
std::optional<successor> successor_of(std::string_view plugin, const config::parameters& params);

} // namespace troupe::pacemaker::import_cib
