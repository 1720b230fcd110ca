// A replica whose state is provisional asks its peers for a newer snapshot than its own, even though its log is
// complete: a snapshot is exact, and a replay of old entries is not. Released daemons answer these questions too. Pure.
#pragma once

#include "actors/consensus/catch_up.hpp"

#include <map>

namespace troupe::consensus {

class snapshot_search {
public:
  static constexpr duration ask_interval = std::chrono::seconds{5}; // for each peer

  // `limits` outlives this.
  snapshot_search(node_name self, const options& limits)
    : self_(std::move(self))
    , limits_(limits) {}

  // The first question to a peer that has just been heard. One peer is asked at a time.
  std::optional<snapshot_ask> heard(const node_name& peer, instant now);

  struct step {
    std::optional<snapshot_ask> next{};
    std::optional<catch_up::snapshot> whole{};
  };
  // `own` is the slot of this node's snapshot.
  step add(const node_name& from, const snapshot_chunk& chunk, slot_number own, instant now);

private:
  node_name self_;
  const options& limits_;
  std::optional<catch_up> transfer_;
  node_name source_;
  instant busy_until_{};
  std::map<node_name, instant> ask_at_; // the transport admits only members
};

} // namespace troupe::consensus
