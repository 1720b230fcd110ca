// The state of each site, from that of its nodes. Pure.
#pragma once

#include "messages/console/console.hpp"

namespace troupe::console {

enum class site_state : std::uint8_t {
  online,
  degraded, // some nodes are offline
  offline,  // all are
  unclean,  // all are, and resources or quorum wait for fencing
};
std::string_view name_of(site_state state);

// Where a command takes a node or a site, a node of that name comes first.
bool names_site(const cluster_status& c, const std::string& name);

struct site_view {
  std::string name;
  site_state state{};
  std::vector<node_name> nodes{}, online{};
  std::size_t votes = 0;
};
std::vector<site_view> site_views(const node_status& s); // by name

} // namespace troupe::console
