// Which nodes have the present data of a DRBD resource, as DRBD tells its handlers in their environment (drbd.conf(5)).
//
// Version 9 gives a mask of node ids, UP_TO_DATE_NODES, and each id's name. Version 8 has one peer, and names it.
#pragma once

#include "messages/types/result.hpp"

#include <functional>
#include <string>
#include <vector>

namespace troupe::agent_commands {

struct drbd_peers {
  std::string mark;                  // the attribute of a node whose data are old: "drbd-outdated-RESOURCE"
  std::vector<std::string> outdated; // the others, that have not what this node has
  std::vector<std::string> current;  // the others that have; nobody, where DRBD does not say
  bool operator==(const drbd_peers&) const = default;
};

// `variable`: the value of one of the environment, or nothing. Fails unless this node's own data are the present ones.
result<drbd_peers> read_drbd_peers(const std::function<std::string(const std::string&)>& variable);

} // namespace troupe::agent_commands
