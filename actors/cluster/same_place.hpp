// What "the same node" means for a colocation with `by`.
#pragma once

#include "actors/cluster/attributes/conditions.hpp"

namespace troupe::cluster {

// They are the same node, or have the same value of the attribute. Nodes without it are alike too.
inline bool count_as_one(const state& s, const node_name& a, const node_name& b, const std::string& attribute) {
  if (attribute.empty()) return a == b;
  const auto *first = known_of(s, a, attribute), *second = known_of(s, b, attribute);
  return first != nullptr && second != nullptr ? *first == *second : first == second;
}

} // namespace troupe::cluster
