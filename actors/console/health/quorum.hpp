// Quorum as the answering node sees it, and what that node cannot know about the others. Pure.
#pragma once

#include "messages/console/console.hpp"

namespace troupe::console {

enum class quorum_state : std::uint8_t {
  yes,
  starting, // the first election, or the journal is still being read
  electing, // enough voters answer, and the leader has been missing only briefly
  no,
};

struct quorum_view {
  quorum_state state = quorum_state::no;
  std::uint32_t votes = 0, needed = 0, total = 0;
  std::vector<node_name> missing{}; // voters that are not counted
};

[[nodiscard]] bool is_present_voter(const cluster_status& c, const member_line& m);
// A majority, or half of the voters if the others could be fenced.
[[nodiscard]] std::size_t voters_needed(const cluster_status& c);

// These need a status with a cluster.
[[nodiscard]] quorum_view quorum_of(const node_status& s);
[[nodiscard]] bool is_reachable(const node_status& s, const node_name& node);
// It has never joined, but is about to.
[[nodiscard]] bool is_joining(const node_status& s, const member_line& m);

// The log keeps the last report of a node until the node is fenced. This marks such instances as unknown: those on
// lost or suspected nodes and, without quorum, those on unreachable nodes. Every view starts from the result.
[[nodiscard]] node_status without_stale_reports(node_status s);

} // namespace troupe::console
