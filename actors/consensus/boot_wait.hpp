// A sole voter that has booted may have been restored from a snapshot. Before it leads, it waits until each peer has
// shown a log that is no longer than its own, or is off, or until a time limit has passed. Pure.
#pragma once

#include "actors/consensus/forks/fork_check.hpp"

namespace troupe::consensus {

class boot_wait {
public:
  void heard(const node_name& peer, slot_number chosen, std::uint32_t era, instant now);
  void heard_forked(const node_name& peer, instant now);
  void is_off(const node_name& peer) { peers_[peer].off = true; }

  struct result {
    std::vector<node_name> awaited{}; // empty: this node may lead
    std::vector<node_name> timed_out{};
  };
  // The limit counts from the first call, and again from each message of a peer that is ahead or has forked. There is
  // no limit for a peer that has shown a later election: this node then knows that its data is stale.
  result check(const std::vector<node_name>& peers, const log_position& ours, instant now, duration limit);

private:
  struct peer_log {
    std::optional<slot_number> chosen{}; // unset: not heard, or forked
    std::uint32_t era = 0;
    instant heard{};
    bool off = false;
  };
  std::map<node_name, peer_log> peers_; // the transport admits only members
  std::optional<instant> since_;
};

} // namespace troupe::consensus
