// All that a node knows about its addresses beside the log. The root collects it for the console.
#pragma once

#include "actors/address/local_status.hpp"
#include "messages/address/tracking.hpp"

namespace troupe::address {

struct own_addresses {
  local_status status{};
  std::vector<condition_result> failed_conditions{};
  stand_in_overrides overrides{};
};

} // namespace troupe::address
