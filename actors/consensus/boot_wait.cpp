#include "actors/consensus/boot_wait.hpp"

#include <algorithm>

namespace troupe::consensus {

void boot_wait::heard(const node_name& peer, slot_number chosen, std::uint32_t era, instant now) {
  peers_[peer] = {.chosen = chosen, .era = era, .heard = now};
}

void boot_wait::heard_forked(const node_name& peer, instant now) {
  peers_[peer] = {.heard = now};
}

boot_wait::result boot_wait::check(const std::vector<node_name>& peers, const log_position& ours, instant now,
                                   duration limit) {
  if (!since_) since_ = now;
  for (const auto& peer : peers) peers_.try_emplace(peer);
  result out;
  for (const auto& [name, peer] : peers_) {
    bool required = std::ranges::count(peers, name) > 0;
    bool may_be_ahead = peer.chosen ? *peer.chosen > ours.chosen : required;
    if (peer.off || !may_be_ahead) continue;
    bool expired = peer.era <= ours.era && now >= std::max(*since_, peer.heard) + limit;
    (expired ? out.timed_out : out.awaited).push_back(name);
  }
  return out;
}

} // namespace troupe::consensus
