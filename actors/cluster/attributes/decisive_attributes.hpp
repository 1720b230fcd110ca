// The attributes that a decision of the cluster can depend on. Agents write many others, which need no new plan.
#pragma once

#include "actors/cluster/state.hpp"

#include <set>

namespace troupe::cluster {

// Those that locations, tickets and colocations name.
[[nodiscard]] std::set<std::string> attributes_in_constraints(const state& s);

// Refers to the state.
class decisive_attributes {
public:
  explicit decisive_attributes(const state& s);
  [[nodiscard]] bool contains(const std::string& name) const;

private:
  const state& state_;
  std::set<std::string> in_constraints_;
};

// A digest of all records that a plan can depend on, without the time.
[[nodiscard]] digest digest_for_plans(const state& s);

} // namespace troupe::cluster
