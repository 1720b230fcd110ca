// Tracks the progress reports of other nodes, and decides which voters this replica excludes.
//
// With an even number of voters, stalled voters can block the log while they keep answering. Nobody is silent, so the
// rules for an even split (tie.hpp) do not apply. After options.stall_limit, a healthy voter excludes such a peer: it
// reads the peer's reports and drops the rest of its messages. To the protocol this is message loss, which is always
// safe. The split is then resolved by fencing, like a cut link.
//
// A voter that sends but does not hear is excluded as soon as it reports that. For that voter the link is already cut.
#pragma once

#include "actors/consensus/electorate.hpp"
#include "actors/consensus/options.hpp"

#include <map>
#include <optional>

namespace troupe::consensus {

// An operator's fence request that has not succeeded by then is dropped.
inline constexpr duration fence_request_lifetime = std::chrono::minutes{3};

class peer_progress {
public:
  struct local_state {
    bool blocked = false; // see progress_report::blocked
    bool disk_slow = false;
    bool may_exclude = false; // this replica can take part in an even split
    bool trusts_deaf = false; // a plant
  };

  peer_progress(const electorate& voters, const options& limits) // both outlive this object
    : voters_(voters)
    , limits_(limits) {}

  void received(const node_name& from, const message& m, const local_state& local, instant now);
  void asked(const node_name& node, instant now);        // for a pre-vote
  void reported_off(const node_name& node, instant now); // by a fence device or an operator
  void log_advanced();                                   // ends all exclusions
  void keep_only(const std::vector<node_name>& sorted);  // forgets former members
  void request_fencing(const node_name& target, instant now);
  void cancel_fence_requests();

  [[nodiscard]] exclusion exclusion_of(const node_name& node) const;
  [[nodiscard]] bool is_reachable(const node_name& node, instant now) const;
  [[nodiscard]] bool is_blocked(const node_name& node, instant now) const;
  [[nodiscard]] std::chrono::milliseconds long_silence_of(const node_name& node, instant now) const; // or 0
  [[nodiscard]] bool has_fallen_silent(const node_name& node, instant now) const;
  // A message that arrives now was sent after the node was reported off.
  [[nodiscard]] bool outlives_power_off(const node_name& node, instant now) const;
  // The node hears that it is excluded, and will not fence in return.
  [[nodiscard]] bool gives_way(const node_name& node, instant now) const;
  // A voter is about to fence this node, which must not fence in return.
  [[nodiscard]] bool must_give_way(instant now) const;
  [[nodiscard]] stall_cause withdrawn_for(const node_name& node) const; // none if the node has not withdrawn
  [[nodiscard]] bool all_voters_report() const; // false until each one that was heard has sent a report
  // A quorum is reachable, but cannot commit. `own` is this replica's vote if it is blocked too, or null.
  [[nodiscard]] bool quorum_blocked(const voter* own, instant now) const;
  [[nodiscard]] std::vector<stalled_node> stalled(instant now) const;

private:
  struct peer {
    std::optional<progress_report> report; // unset: none yet
    instant reported_at{};
    instant heard_at{};                 // any message
    std::optional<instant> asked_at;    // the first pre-vote that it has not heard
    std::optional<instant> off_at;      // see reported_off()
    std::optional<instant> answered_at; // last answer to a pre-vote: datagrams pass in both directions
    std::optional<instant> blocked_at;  // last evidence for quorum_blocked()
    duration disk_stall{};
    duration network_stall{};
    exclusion excluded = exclusion::none;
    instant request_ends{};
    bool silent_at_request = false;
    bool may_be_fencing = false; // it had excluded this node before the request
  };

  [[nodiscard]] const peer* find(const node_name& node) const;
  [[nodiscard]] bool is_recent(std::optional<instant> at, instant now) const;
  void count_stall(peer& p, const progress_report& report, const local_state& local, instant now) const;
  [[nodiscard]] exclusion decide(const peer& p, const progress_report& report, const local_state& local,
                                 instant now) const;
  [[nodiscard]] bool is_deaf(const peer& p, const progress_report& report, instant now) const;
  [[nodiscard]] duration report_gap() const { return 3 * limits_.leader_silence / 2; } // two pre-votes and more
  static void readmit(peer& p);

  const electorate& voters_;
  const options& limits_;
  std::map<node_name, peer> peers_;
  bool counting_ = false; // saves a pass over all peers for each chosen slot
};

} // namespace troupe::consensus
