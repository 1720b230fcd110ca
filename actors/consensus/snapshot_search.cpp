#include "actors/consensus/snapshot_search.hpp"

namespace troupe::consensus {

std::optional<snapshot_ask> snapshot_search::heard(const node_name& peer, instant now) {
  if (now < busy_until_ || now < ask_at_[peer]) return std::nullopt;
  const slot_number any{1}; // a peer with another snapshot answers with the start of its own
  ask_at_[peer] = now + ask_interval;
  busy_until_ = now + limits_.retransmit; // a peer without a snapshot does not answer
  source_ = peer;
  transfer_.emplace(self_, limits_).told(peer, any);
  return snapshot_ask{any, 0};
}

snapshot_search::step snapshot_search::add(const node_name& from, const snapshot_chunk& chunk, slot_number own,
                                           instant now) {
  if (!transfer_ || from != source_) return {};
  if (auto whole = transfer_->add(from, chunk, own)) return {.whole = std::move(whole)};
  const auto next = transfer_->missing_chunk();
  busy_until_ = next ? now + ask_interval : now;
  return {.next = next};
}

} // namespace troupe::consensus
