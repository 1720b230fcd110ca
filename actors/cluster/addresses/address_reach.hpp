// Whether a node can be reached on the network of an address, from what the online nodes report about each other
// (address::neighbourhood). Pure.
#pragma once

#include "actors/cluster/state.hpp"

namespace troupe::cluster {

enum class reach : std::uint8_t {
  untested, // it has no peer there, or no node has ever reached another, as with port isolation
  pending,  // the first answer is not overdue yet
  reached,  // it has answered a peer, or a peer has answered it
  silent,   // it reaches nobody, but nothing shows that the fault is its own
  cut_off,  // it reaches nobody, and a peer that it does not answer reaches another node
};

struct node_reach {
  reach is = reach::untested;
  std::vector<node_name> by{}; // of cut_off: those peers
};

// `link` is the condition of the address's own interface.
[[nodiscard]] node_reach reach_of(const state& s, address::condition_id link, const node_name& node);

// nullptr: the node is offline, or has no report.
[[nodiscard]] const address::neighbourhood* neighbourhood_of(const state& s, address::condition_id link,
                                                             const node_name& node);

} // namespace troupe::cluster
