// How `status` and `why` describe a replica.
#pragma once

#include "messages/replication/records.hpp"

#include <algorithm>

namespace troupe::replication {

// Of a replica for which the primary reports no lag: "copying 40%", "blocked" or "not replicating".
[[nodiscard]] inline std::string idle_text(const sync_set& set, const node_name& node) {
  const auto copy = std::ranges::find(set.copies, node, &copy_state::node);
  if (copy != set.copies.end() && !copy->activity.empty()) return activity_text(*copy);
  return copy != set.copies.end() && !copy->obstacle.empty() ? "blocked" : "not replicating";
}

// "synchronous, lag 17 bytes"
[[nodiscard]] inline std::string state_text(const sync_set& set, const node_name& node) {
  const auto found = std::ranges::find(set.lags, node, &lag::node);
  if (found == set.lags.end()) return idle_text(set, node);
  return (std::ranges::binary_search(set.members, node) ? "synchronous, " : "not synchronous, ") +
         (found->behind == 0 ? "no lag" : "lag " + std::to_string(found->behind) + " " + found->unit);
}

} // namespace troupe::replication
