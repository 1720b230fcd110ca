// A restarted daemon takes no part in the consensus until it has replayed its journal (forks/fork_guard.hpp). It
// answers the leader's heartbeats meanwhile, so that it is not declared lost. Such an answer is a sign of life only:
// it never counts towards a quorum.
#pragma once

#include "messages/consensus.hpp"

#include <map>

namespace troupe::consensus {

// A shorter replay cannot be mistaken for a loss.
inline constexpr duration unannounced_replay = std::chrono::milliseconds{100};
// A daemon that hangs in its replay, or crashes in it again and again, manages no resources and must be lost in the
// end.
inline constexpr duration max_excused_replay = std::chrono::minutes{1};

// The leader's side. It has at most one entry for each peer.
class replay_contacts {
public:
  // Whether an answer during a replay counts as contact.
  bool counts(const node_name& peer, instant now) {
    return now - since_.try_emplace(peer, now).first->second <= max_excused_replay;
  }
  // The peer has answered a heartbeat in the usual way.
  void replay_ended(const node_name& peer) { since_.erase(peer); }
  // This node follows another leader, and would not learn that a replay has ended.
  void forget() { since_.clear(); }

private:
  std::map<node_name, instant> since_;
};

} // namespace troupe::consensus
