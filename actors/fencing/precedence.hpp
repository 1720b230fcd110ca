// Which of two halves shoots when, if the link between them is cut and both live. They take turns, and never the same.
//
// First is the half that is to run more: by the priorities of the resources that are placed there, a primary counting
// as one more; then by their number; then a half that is not in standby; then by name. An instance that has to leave
// its node does not count for it. Both read this off the state. If the link is cut while that changes, one has applied
// a command that the other one has only accepted, and they would not agree. So precedence changes hands in two steps:
// who has accepted a command has no claim until he knows it to be chosen. He comes after both turns that the other one
// may have; two of that kind come by name.
//
// A half with a node that is being fenced comes second, whatever runs there: the `off` may already be on its way.
//
// A node that sees an address fail on itself gives up its turn, if the other half can serve that address. The other
// half cannot know that, so the node takes the last turn, like one that has no claim.
//
// Of two voters each accepts all that is chosen. Of four one may miss it altogether, and go by the state before.
#pragma once

#include "actors/cluster/state.hpp"

#include <set>
#include <vector>

namespace troupe::fencing {

// Who has left, or is to go with the whole cluster, shoots nobody until he has joined again: the others may be silent
// because nobody has started their daemons yet.
bool holds_fire(const cluster::state& s, const node_name& self);

// How many turns come before ours, 0 to 3. Neither half is empty. `behind`: as in consensus::even_split.
int turn_to_shoot(const cluster::state& s, const std::vector<node_name>& ours, const std::vector<node_name>& theirs,
                  bool behind);

// The conditions without a weight of each address that one of `nodes` can serve, as far as the log shows. A node of the
// other half gives up its turn if one of them fails there.
std::set<address::condition_id> conditions_met_by(const cluster::state& s, const std::vector<node_name>& nodes);

// How much longer the first turn lasts (turn_schedule.hpp): the time to give up a silent device, if a voter has several
// fencing levels. Both halves must agree on it.
duration fallback_time(const cluster::state& s);

} // namespace troupe::fencing
