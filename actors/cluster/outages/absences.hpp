// The times in which a node could not report what became of its instances (outages::absence). One begins for all nodes
// with a time without a leader, and for one node when it joins again. It ends when the node confirms that it has
// reported everything. If the node is lost before that, its instances may have ended at any time since.
#pragma once

#include "actors/cluster/outages/onset.hpp"

namespace troupe::cluster::outage_rules {

// Before the effect of an accepted command.
void note_absence(transaction& t, const command::command& c);
// After it: before the resources are followed, and after that.
void note_quorum_gap(transaction& t, const command::quorum_regained& c);
void end_absences(transaction& t, const command::command& c);

// Extends the range of `first` to the begin of the node's absence. `is_timed`: a running daemon has measured since when
// the node is silent.
[[nodiscard]] onset with_absence(const state& s, onset first, const resource_name& resource, const node_name& node,
                                 bool is_timed);

} // namespace troupe::cluster::outage_rules
