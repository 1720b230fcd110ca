// Where a resource could run, and what it would need there. Pure.
#pragma once

#include "actors/cluster/state.hpp"
#include "messages/config/ordering.hpp"

namespace troupe::console::checks {

struct dependency {
  resource_name resource;
  bool promoted = false;
  bool colocated = true; // false: only ordered before it
  auto operator<=>(const dependency&) const = default;
};

class eligibility {
public:
  explicit eligibility(const cluster::state& s); // keeps the reference

  [[nodiscard]] const config::ordering& order() const { return order_; }
  [[nodiscard]] const config::resource* definition(const resource_name& r) const; // nullptr: not configured

  // By the configuration. Standby, failures and tickets are ignored, because they may end before the next failover.
  [[nodiscard]] bool could_run(const resource_name& r, const node_name& node) const;
  // Mandatory ones, direct or not, that are not active where `r` would need them on this node.
  [[nodiscard]] std::vector<dependency> missing_dependencies(const resource_name& r, const node_name& node) const;

private:
  [[nodiscard]] std::vector<dependency> direct_dependencies(const resource_name& r) const;
  [[nodiscard]] std::vector<dependency> dependencies(const resource_name& r) const;
  [[nodiscard]] bool is_named(const resource_name& r, const std::string& name) const;
  [[nodiscard]] bool is_banned(const resource_name& r, const node_name& node) const;

  const cluster::state& state_;
  const config::ordering& order_;
};

} // namespace troupe::console::checks
