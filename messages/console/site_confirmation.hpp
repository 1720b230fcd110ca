// An operator confirms that all nodes of a site are off (messages/console/sites.hpp).
#pragma once

#include "messages/types/ids.hpp"

#include <vector>

namespace troupe::console {

struct confirmed_node { // as it was shown to the operator
  node_name node{};
  log_index boot{};
  session_id session{};
  bool operator==(const confirmed_node&) const = default;
};

struct site_confirmation {
  std::vector<confirmed_node> nodes{};
  bool dry_run = false;    // only checks whether the site may be confirmed
  std::uint32_t round = 0; // counts the requests, so that each node gets its turn
  bool operator==(const site_confirmation&) const = default;
};

} // namespace troupe::console
