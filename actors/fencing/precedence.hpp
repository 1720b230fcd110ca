// Which of two halves shoots when, if the link between them is cut and both live. They take turns, and never the same.
//
// First is the one where more hangs on what runs: by the priorities of its services, a promoted instance counting as
// one more; then by their number; then by name. Both read this off the state. If the link is cut while that changes,
// one has applied a command that the other one has only accepted, and they would not agree. So precedence changes hands
// in two steps: who has accepted a command has no claim until he knows it to be chosen. He comes after both turns that
// the other one may have; two of that kind come by name.
//
// A half with a node that is being fenced comes second, whatever runs there: the `off` may already be on its way.
//
// Of two voters each accepts all that is chosen. Of four one may miss it altogether, and go by the state before.
#pragma once

#include "actors/cluster/state.hpp"

#include <vector>

namespace troupe::fencing {

// Who has left, or is to go with the whole cluster, shoots nobody until he has joined again: the others may be silent
// because nobody has started their daemons yet.
bool holds_fire(const cluster::state& s, const node_name& self);

// How many turns come before ours, 0 to 3. Neither half is empty. `behind`: as in consensus::even_split.
int turn_to_shoot(const cluster::state& s, const std::vector<node_name>& ours, const std::vector<node_name>& theirs,
                  bool behind);

// How much longer the first turn lasts (turn_schedule.hpp): the time to give up a silent device, if a voter has several
// fencing levels. Both halves must agree on it.
duration fallback_time(const cluster::state& s);

} // namespace troupe::fencing
