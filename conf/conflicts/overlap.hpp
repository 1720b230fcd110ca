// Where resources can run, as far as the configuration alone decides it.
#pragma once

#include "messages/config/config.hpp"

#include <bitset>

namespace troupe::conf::claims {

// Resources are named as written.
class overlap {
public:
  explicit overlap(const config::cluster& c);

  [[nodiscard]] bool in_one_group(const std::string& a, const std::string& b) const;
  [[nodiscard]] bool may_share_a_node(const std::string& a, const std::string& b);

private:
  using node_set = std::bitset<config::max_nodes>; // by position in the configuration
  const node_set& nodes_for(const std::string& resource);

  const config::cluster& cluster_;
  std::map<std::string, std::string> group_of_;
  std::map<std::string, std::vector<const config::location*>> locations_of_; // a group has those of its members
  std::map<std::string, node_set> nodes_;
};

} // namespace troupe::conf::claims
