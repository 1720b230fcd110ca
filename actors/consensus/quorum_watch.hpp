// Decides when a node reports that it has lost or gained quorum, for the log and for alerts, and dates the loss for
// the records of outages. It also counts the time with quorum, for `boot-grace`.
//
// A node has quorum while it is in contact with a leader that a majority answers. An ordinary election is no loss: the
// report waits for three times `leader_silence`, which is after an election and before resources are stopped.
#pragma once

#include "actors/consensus/replica.hpp"

#include <map>
#include <utility>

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

// A leader is heard again, after a silence that was not reported as a loss of quorum.
struct contact_resumed {
  instant silent_from{};
};

// A process that resumes after a pause first reads old heartbeats. So a contact ends a silence only when it has lasted.
class contact_history {
public:
  bool heard(instant at, duration silence); // returns whether it follows a silence
  [[nodiscard]] instant last_contact() const { return silent_from_.value_or(heard_at_); }
  [[nodiscard]] duration total() const { return total_; } // without the silences

private:
  duration total_{};
  instant heard_at_{}, resumed_at_{};
  std::optional<instant> silent_from_;
};

class quorum_watch {
public:
  void heard(const replica& core, const node_name& from, journal_id journal, instant now);
  // Call after each input to `core`. A replica without a leader wakes regularly, so this needs no timer.
  std::optional<quorum_change> check(const replica& core, instant now);
  std::optional<contact_resumed> take_resumption() { return std::exchange(resumption_, {}); } // after check()
  [[nodiscard]] const std::optional<quorum_change>& loss() const { return loss_; } // as reported; unset: none now
  [[nodiscard]] instant last_contact() const { return contact_.last_contact(); }   // with a quorum
  [[nodiscard]] duration time_with_quorum() const { return contact_.total(); }     // since this daemon started

private:
  [[nodiscard]] quorum_change count(const replica& core, bool quorate, instant now) const;

  struct leaderless {
    instant last_contact, noticed;
  };
  std::optional<leaderless> leaderless_;
  std::map<journal_id, instant> heard_; // voters, while there is no leader
  std::optional<quorum_change> loss_;
  std::optional<contact_resumed> resumption_;
  contact_history contact_;
  bool had_quorum_ = false;
};

} // namespace troupe::consensus
