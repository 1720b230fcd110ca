// Messages between the replica and other actors of its node, about restored data and forked logs.
#pragma once

#include "actors/consensus/forks/fork_check.hpp"
#include "actors/env/caf.hpp"

namespace troupe::consensus {

// --- from the ledger ---
struct replay_halted {}; // the ledger applies nothing more; the acceptor must still work

// --- to the fencing actor, and its answer ---
struct read_power {
  std::vector<node_name> peers; // empty: the wait is over
};
struct peer_is_off {
  node_name peer;
};

// --- to the root ---
struct start_is_blocked {           // both lists are empty when nothing blocks it any more
  std::vector<node_name> awaited{}; // see boot_wait
  std::vector<node_name> forked{};
  bool keeps_log = false; // only this node's side of the fork has operator changes
  bool operator==(const start_is_blocked&) const = default;
};
struct fork_decided {
  node_name stale; // gives up its log; may be this node
  journal_id journal;
};
struct session_is_foreign { // it is numbered by a forked log; the root passes this on to the detector
  node_name node;
  session_id session;
};

} // namespace troupe::consensus
