// What a node has found out about its fitness to hold each address (feature::addresses).
#pragma once

#include "messages/types/ids.hpp"

#include <cstdint>
#include <string>
#include <vector>

namespace troupe::address {

struct fitness {
  resource_name resource{};
  bool operator==(const fitness&) const = default;
};

struct tracking_results {
  std::vector<fitness> addresses{}; // sorted by resource
  bool operator==(const tracking_results&) const = default;
};

} // namespace troupe::address
