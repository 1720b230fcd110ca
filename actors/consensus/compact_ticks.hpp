// Fits a tick into one datagram, however many nodes are silent.
//
// A compact tick has one bit for each configured node, and the exact ages of a few silent nodes, which take turns. The
// other silent nodes arrive as `never_heard`. That tells the receiver nothing new, so it keeps the time of the last
// tick that did not name them. Rounded ages were rejected: a node would appear to have been heard after its fencing.
#pragma once

#include "messages/consensus.hpp"

namespace troupe::consensus {

class tick_roster {
public:
  tick_roster() = default;
  explicit tick_roster(std::vector<node_name> nodes); // all nodes of the configuration
  [[nodiscard]] std::size_t size() const { return nodes_.size(); }

  // `turn` selects the nodes whose ages are included. Silent nodes outside the configuration keep their names.
  [[nodiscard]] tick compact(const tick& full, std::size_t ages, std::uint64_t turn) const;

  // If the sender has another configuration, its bits are meaningless here. Then the tick confirms contact with nobody
  // but its sender and its receiver.
  void expand(tick& received, const node_name& sender, const node_name& self) const;

private:
  std::vector<node_name> nodes_; // sorted
  std::uint64_t fingerprint_ = 0;
};

} // namespace troupe::consensus
