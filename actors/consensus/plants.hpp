// Bugs that can be planted in a replica, so that the checks which must find them are seen to find them. A plant changes
// what the replica does, as it is named; observers know nothing of it. Always empty in trouped.
#pragma once

#include <cstdint>
#include <initializer_list>

namespace troupe::consensus {

enum class plant : std::uint8_t {
  answer_before_sync,       // acceptors and proposers speak before the record they speak of is durable
  forget_promise,           // a restart reads accepted values, but not what was promised
  count_minority,           // half of the voters, rounded down, is called a quorum
  adopt_lowest_ballot,      // of several accepted values phase 1 takes the oldest
  skip_phase_one_values,    // phase 1 counts promises and ignores the values in them
  let_refetched_voter_vote, // a voter is known by its node, whatever journal it has
  accept_below_promise,     // an acceptor takes values of ballots lower than it promised
  choose_any_ballot,        // a follower takes what it accepted for chosen, whatever ballot it is from
  choose_past_election,     // what voters of one era chose counts behind the election that ended it
  forget_raised_promise,    // what an accept promises is not written down
  mix_eras,                 // acceptors answer whoever asks, whatever voters he counts on
  stand_after_boot,         // who has just booted takes part in an even split
  silence_is_proof,         // half of the voters goes on as soon as the others are silent
  keep_old_proof,           // a proof counts although its node has spoken since
  half_goes_on,             // half of the voters leads without electing itself
  one_proof_for_all,        // the proof for one of the other half counts for all of it
  ignore_stalls,            // a node that answers counts as healthy
  stop_during_stall,        // a blocked quorum counts as no quorum
  trust_one_way_link,       // a node that hears the leader never asks for a relay
  trust_deaf_peer,          // a voter that sends but does not hear is never excluded
  wait_for_stalled_peer,    // a rebooted voter never fences its stalled peer
};

class plants {
public:
  constexpr plants() = default;
  constexpr plants(std::initializer_list<plant> set) {
    for (auto p : set) bits_ |= 1u << static_cast<unsigned>(p);
  }
  [[nodiscard]] constexpr plants with(plant p) const {
    auto more = *this;
    more.bits_ |= 1u << static_cast<unsigned>(p);
    return more;
  }
  [[nodiscard]] constexpr bool has(plant p) const { return (bits_ >> static_cast<unsigned>(p) & 1u) != 0; }

private:
  std::uint32_t bits_ = 0;
};

} // namespace troupe::consensus
