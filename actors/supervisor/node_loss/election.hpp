// Who should vote: on the leader, decides when others are to be elected. Pure; the director feeds it and proposes what
// it returns.
//
// The configuration says which nodes vote (config::voters); a vote belongs to a journal. So there is something to do
// when the configuration names others, and when a voter is back with another journal: a machine that was replaced, a
// disk that was lost. Whoever goes stays until his successor has come, so that the cluster bears no fewer losses
// meanwhile.
//
// A node that departs may give up its vote (departures.hpp), and is elected again when it is back. A lost witness gives
// up its vote also from an odd number, because it cannot be fenced and the others can.
//
// A newcomer is elected once it has the log, because from then on its memory counts. A change that leaves less to lose
// than there was before waits until all who would vote are well: an operator may want fewer voters, but not just now.
//
// Rejected: to elect another node in the place of one that is away for long. A voter that is away costs nothing as long
// as a majority is there, and its successor would have to be unseated when it returns. Sites are the exception
// (site_votes.hpp).
#pragma once

#include "actors/cluster/state.hpp"
#include "actors/consensus/contacts.hpp"

#include <span>

namespace troupe::supervisor {

inline constexpr std::uint64_t newcomer_may_lag = 64; // slots

// Who should vote, if all is well; the present voters when nothing is to be changed. `candidates`: members that follow
// with a journal that has no vote (consensus::candidates).
std::vector<voter> wanted_voters(const cluster::state& s, std::span<const voter> candidates);

// The node shuts down and has nothing left to stop, but the others must elect new voters before it exits.
bool shutdown_needs_election(const cluster::state& s, const node_name& node);

struct following { // what the leader knows of those who follow it
  node_name leader;
  slot_number chosen;
  instant now;
  std::vector<consensus::member_contact> members{}; // all others
};
// Whether `next` may be elected now in the place of `present`.
bool may_be_elected(const std::vector<voter>& next, const std::vector<voter>& present, const following& f,
                    duration quiet);

} // namespace troupe::supervisor
