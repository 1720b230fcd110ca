// Decides when a node reports that it has lost or gained quorum, for the log and for alerts. Nothing else depends on
// it.
//
// A node has quorum while it is in contact with a leader that a majority answers. An ordinary election is no loss: the
// report waits for three times `leader_silence`, which is after an election and before resources are stopped.
#pragma once

#include "actors/consensus/replica.hpp"

#include <map>

namespace troupe::consensus {

struct quorum_change {
  bool quorate = false;
  bool at_start = false; // this daemon has not had quorum before
  std::uint32_t votes = 0, voters = 0, needed = 0;
  std::vector<node_name> unreachable{}; // the voters whose votes are missing
  duration outage{};                    // since the last contact with a leader
  bool operator==(const quorum_change&) const = default;
};

std::string text_of(const quorum_change& change);

class quorum_watch {
public:
  void heard(const replica& core, const node_name& from, journal_id journal, instant now);
  // Call after each input to `core`. A replica without a leader wakes regularly, so this needs no timer.
  std::optional<quorum_change> check(const replica& core, instant now);
  [[nodiscard]] const std::optional<quorum_change>& loss() const { return loss_; } // as reported; unset: none now

private:
  [[nodiscard]] quorum_change count(const replica& core, bool quorate, instant now) const;

  struct leaderless {
    instant last_contact, noticed;
  };
  std::optional<leaderless> leaderless_;
  std::map<journal_id, instant> heard_; // voters, while there is no leader
  std::optional<quorum_change> loss_;
  bool had_quorum_ = false;
};

} // namespace troupe::consensus
