// Where resources can run, as far as the configuration alone decides it.
#pragma once

#include "messages/config/model.hpp"

#include <bitset>

namespace troupe::conf::claims {

// Resources are named as written.
class overlap {
public:
  explicit overlap(const config::cluster& c);

  [[nodiscard]] bool in_one_group(const std::string& a, const std::string& b) const;
  // Mandatory colocations place both on one node. During a move, they can still be on two for a moment.
  [[nodiscard]] bool are_colocated(const std::string& a, const std::string& b) const;
  [[nodiscard]] bool is_clone(const std::string& resource) const;
  // Each can run on one node only, and not on the same one.
  [[nodiscard]] bool are_pinned_apart(const std::string& a, const std::string& b);
  [[nodiscard]] bool may_share_a_node(const std::string& a, const std::string& b);

private:
  using node_set = std::bitset<config::max_nodes>; // by position in the configuration
  const node_set& nodes_for(const std::string& resource);
  [[nodiscard]] const config::subject& unit_of(const std::string& resource) const; // its group, or itself

  config::model model_;
  // A group has those of its members.
  std::map<const config::subject*, std::vector<const config::location*>> locations_of_;
  std::map<std::string, node_set> nodes_;
};

} // namespace troupe::conf::claims
