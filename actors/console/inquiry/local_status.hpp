// The parts of a status that come from this node's actors, and how they join the part from the state. Pure.
#pragma once

#include "actors/consensus/replica.hpp"
#include "messages/console/console.hpp"

namespace troupe::console {

struct local_status {
  node_status status; // without a cluster
  std::optional<consensus::replica_status> replica;
  std::vector<finding> observed; // by this node, which also publishes them
};

// Not yet judged or cut.
[[nodiscard]] node_status joined_status(local_status local, std::optional<cluster_status> whole);

// The answer, judged and cut: see status_answer().
[[nodiscard]] node_status complete_status(local_status local, std::optional<cluster_status> whole,
                                          std::size_t rows = max_rows);

} // namespace troupe::console
