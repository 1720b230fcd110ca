// The cause of the finding `hook-failed`. There is at most one for each address.
#pragma once

#include "messages/types/ids.hpp"

#include <string>

namespace troupe::address {

struct hook_failure {
  resource_name resource;
  std::string program;
  std::string cause; // with the end of the output, masked
  bool operator==(const hook_failure&) const = default;
};

} // namespace troupe::address
