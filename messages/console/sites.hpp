// The state of each site, from that of its nodes, and the steps of the confirmation that a whole site is off. Pure.
//
// Without quorum only the missing voters can be confirmed. The other nodes follow when the new leader has lost them.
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

struct site_step {
  std::optional<failed> refusal{};
  std::optional<fence> confirm{};     // one node; unset: none can be confirmed now
  std::vector<node_name> remaining{}; // not yet fenced; empty and no refusal: done
};

// `asked.target` is the site, and `asked.site` is set.
[[nodiscard]] site_step next_site_step(const node_status& s, const fence& asked);

[[nodiscard]] answer answer_without_confirmation(const node_status& s, const site_step& step); // see fence::site

[[nodiscard]] std::vector<confirmed_node> nodes_of_site(const cluster_status& c, const std::string& site);

} // namespace troupe::console
