// An even split of the voters, and what one half of them may do alone.
//
// Exactly half of the voters is no majority. But any majority shares a voter with any half, so nobody but the other
// half could decide against it; and that one cannot, once every voter in it is proved dead. What is left to prevent is
// that first one half decides alone, and later the other. Hence, beside the proofs:
//
//   - Only who *stands* takes part: its log, as far as it is chosen, has the join of this boot of its machine. So it
//     has voted with the others since it booted, and knows all that they had decided before. One of two voters can
//     also get standing from its stalled peer (standing.hpp).
//   - A round begins when exactly half of the voters have answered that they hear no leader. A proof counts only if it
//     was sought after that, and only while none of the half hears anything of the others.
//   - The half elects itself, and decides nothing else, before it may go on.
//
// Who comes with another journal than the one that voted has given up that vote, for it is gone: he need not be dead.
//
// docs/internals/safety-consensus.md has the schedule that each rule stops. This class keeps the round and who has
// spoken since, which both end with the daemon; the replica asks it.
#pragma once

#include "actors/consensus/electorate.hpp"

#include <map>
#include <optional>

namespace troupe::consensus {

class tie {
public:
  tie(const electorate& voters, plants planted)
    : voters_(voters)
    , planted_(planted) {}

  void stands(bool does); // see above; false until it is told
  [[nodiscard]] bool stands() const { return stands_ || planted_.has(plant::stand_after_boot); }
  // Something came from a node. It ends a round in which that one was to be proved dead.
  void heard(const node_name& from, const message& m, instant now);
  void reset();                                                                      // others vote now
  void count_turns_from(const node_name& node, instant at) { spoke_[node].at = at; } // replaces sides::heard

  // --- as one of the half ---
  // He is told that we hear no leader either: from now on it counts who speaks.
  void noted(const node_name& asker, std::uint64_t round);
  // Whether he may count on us in this round: none but the half has spoken since we answered.
  [[nodiscard]] bool holds(const node_name& asker, std::uint64_t round, const std::vector<journal_id>& half) const;

  // --- as who asks ---
  // The round to ask for: the present one, or a new one under this number.
  std::uint64_t ask(std::uint64_t fresh, journal_id ours);
  void answered(std::uint64_t round, journal_id voter); // it stands, and has noted the round
  struct sides {
    std::uint64_t round = 0;
    std::vector<journal_id> ours{};  // sorted; with us
    std::vector<node_name> others{}; // to be proved dead
    instant heard{};                 // the last of them: how long to be patient, no rule rests on it
    bool operator==(const sides&) const = default;
  };
  [[nodiscard]] std::optional<sides> found() const;            // exactly half have answered
  void proved_dead(std::uint64_t round, const node_name& who); // by a reading that began in this round
  [[nodiscard]] bool has_proof(const node_name& who) const;    // in the present round
  [[nodiscard]] bool won() const;
  void begin_anew() { number_ = 0; } // the next question is for another round
  // So it is if one who has answered is silent since then: who is less than half by now can win nothing by a shot.
  void mind_fellows(journal_id ours, instant silent_since);

  [[nodiscard]] bool has_given_up(const voter& v) const;

private:
  void note_journal(const voter& v, const message& m);

  const electorate& voters_;
  plants planted_;
  bool stands_ = false;

  // Counted in events, so that no clock has a part in this.
  std::uint64_t events_ = 0;
  struct word {
    std::uint64_t event = 0;
    instant at{};
  };
  std::map<node_name, word> spoke_; // the last one; of who has no vote only its time
  struct journals {
    journal_id votes{}, voted_before{};
    bool gone = false; // the one that votes: its node has come with a new one
  };
  std::map<node_name, journals> journals_; // of voters, as of their last word
  struct note {
    std::uint64_t round = 0;
    std::uint64_t at = 0;
  };
  std::map<node_name, note> notes_; // by who asked

  std::uint64_t number_ = 0; // 0: no round
  voter_set answered_;
  std::vector<node_name> dead_;
};

} // namespace troupe::consensus
