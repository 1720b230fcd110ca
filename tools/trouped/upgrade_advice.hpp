// Which upgrade procedure a data directory needs. It only reads, so the old daemon can still be running.
#pragma once

#include "messages/types/ids.hpp"
#include "messages/types/result.hpp"

#include <string>

namespace troupe::daemon {

struct upgrade_advice {
  bool needs_import = false;
  std::string text{}; // whole lines
};
result<upgrade_advice> advise_upgrade(const std::string& data, const node_name& self);

} // namespace troupe::daemon
