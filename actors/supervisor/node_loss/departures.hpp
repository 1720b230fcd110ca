// The rule by which a node gives up its vote. Part of wanted_voters(). Pure.
//
// A voter *departs* when it is about to go and has nothing left to stop, or when it is gone and no fence device could
// prove that. It gives up its vote in two cases:
//
// - The others gain by it. The last of an even number of votes only raises the majority: 2 become 1, and 4 become 3.
// - The others would lose quorum. Offline voters then lose their votes too, until the others are a majority: 3
// become 1.
//
// A node that still stops resources keeps its vote. If its peer dies meanwhile, it can continue as the last node.
//
// Rejected: 3 become 2. A pair could fence and survive one more loss, but every reboot in a cluster of three would then
// risk a fence race, and two nodes could no longer start after a power cut without a particular one of them.
#pragma once

#include "actors/cluster/state.hpp"

namespace troupe::supervisor {

// The node shuts down, or has done so and has not lifted its standby yet. Such a node is not elected.
bool is_leaving(const cluster::state& s, const node_name& node);

// The node is online, and can lead.
bool can_lead(const cluster::state& s, const node_name& node);

class departures {
public:
  // `drained`: a node that counts as shutting down and empty, whatever the state says of it.
  explicit departures(const cluster::state& s, node_name drained = {})
    : s_(s)
    , drained_(std::move(drained)) {}

  // The voters that are left of `all`.
  [[nodiscard]] std::vector<voter> remove_from(std::vector<voter> all) const;

  // An online voter departs, and would take the quorum of the present voters with it.
  [[nodiscard]] bool end_quorum() const { return end_quorum_of(s_.constitution().voters); }

  // The voters that remain of `next` are no majority without a node that a late `off` may still reach [K7]. No node
  // would be left to power it on, so the departing voter waits.
  [[nodiscard]] bool must_wait(const std::vector<voter>& next) const;

  // One of `all` can lead, and does not shut down.
  [[nodiscard]] bool leave_a_leader(const std::vector<voter>& all) const;

private:
  [[nodiscard]] bool shuts_down(const node_name& node) const;
  [[nodiscard]] bool is_fenced_next(const node_name& node) const;
  [[nodiscard]] bool departs(const node_name& node) const;
  [[nodiscard]] bool remains(const node_name& node) const;
  [[nodiscard]] bool may_end_quorum(const node_name& node) const;
  [[nodiscard]] bool has_majority(const std::vector<voter>& all) const;
  [[nodiscard]] bool end_quorum_of(const std::vector<voter>& all) const;

  const cluster::state& s_;
  node_name drained_;
};

} // namespace troupe::supervisor
