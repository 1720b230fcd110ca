// A resource that starts well and then keeps failing on one node, as after a bad update there, prefers another node.
#pragma once

#include "actors/cluster/holdings.hpp"
#include "messages/config/model.hpp"

namespace troupe::cluster {

inline constexpr std::uint32_t crashes_per_node = 3;

// The number of failed starts that the crashes on this node count as. It is 0 while the instance runs there, so a
// healthy resource does not move.
//
// The fail count is used, and not the failures in a row: a monitor every 10 s finds each crash too late for a row. An
// explicit `failure-threshold` decides alone. A primary is left to the rules of promotion, which protect its data.
inline std::uint32_t crash_penalty(const state& s, const failure_key& at, const failures& f) {
  if (f.operation != failed_operation::monitor || f.count < crashes_per_node) return 0;
  const auto& named = s.model().named(at.resource.text);
  const auto* r = named.as_resource;
  if (r == nullptr || r->failure_threshold > 0 || r->promotable) return 0;
  if (named.clone != nullptr && !named.clone->max) return 0; // it runs on every node
  const bool runs_there = any_holder_of(s, at.resource, [&](const holder_key& key, const holder& h) {
    const auto* up = std::get_if<running>(&h.now);
    return key.node == at.node && up != nullptr && up->healthy;
  });
  return runs_there ? 0 : f.count / crashes_per_node;
}

} // namespace troupe::cluster
