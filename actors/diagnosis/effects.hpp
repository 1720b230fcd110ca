// What a change does to the resources: the instances that serve before it, compared with those after it. Pure.
#pragma once

#include "actors/diagnosis/diagnosis.hpp"

namespace troupe::diagnosis {

// The serving instances of a resource.
struct copies {
  std::uint32_t running = 0, promoted = 0;
  std::set<std::pair<node_name, config::role>> places{};
  config::role served{}; // see served_role()

  void add(const node_name& node, config::role role);
  [[nodiscard]] std::set<node_name> nodes(bool only_promoted = false) const;
};

[[nodiscard]] copies copies_of(const cluster::state& s, const resource_name& r);

struct census {
  census() = default;
  explicit census(const cluster_diagnosis& d, const std::set<node_name>& ignored = {});
  explicit census(const cluster::state& s, const std::set<node_name>& ignored = {})
    : census(cluster_diagnosis(s), ignored) {}

  [[nodiscard]] const copies& of(const resource_name& resource) const;

  std::map<resource_name, copies> all{}; // those that have a working instance
};

struct effect {
  resource_name resource{};
  console::fate is{};
  copies before{}, after{};
};

// Without the resources that are unharmed. Only `steps` show a restart.
[[nodiscard]] std::vector<effect> compare(const census& before, const census& after,
                                          const std::vector<supervisor::planned_step>& steps = {});

} // namespace troupe::diagnosis
