#include "actors/consensus/forks/fork_resolution.hpp"

#include <algorithm>
#include <utility>

namespace troupe::consensus {

void fork_resolution::heard(const node_name& peer, journal_id journal) {
  if (auto found = peers_.find(peer); found != peers_.end() && found->second.journal != journal) peers_.erase(found);
}

void fork_resolution::keep_only(const std::vector<node_name>& nodes) {
  std::erase_if(peers_, [&](const auto& peer) { return std::ranges::count(nodes, peer.first) == 0; });
}

void fork_resolution::expire_offer(instant now) {
  if (offer_ && !yielded_ && now >= offer_->expires) offer_.reset();
}

fork_resolution::verdict fork_resolution::receive(const node_name& peer, const fork_notice& notice,
                                                  const log_summary& theirs, const side& ours, instant now,
                                                  duration patience) {
  if (yielded_) return verdict::open;
  expire_offer(now);
  auto& other = peers_.at(peer);
  if (ours.can_lead || ours.has_leader || !notice.can_lead)
    other.leaderless_since.reset();
  else if (!other.leaderless_since)
    other.leaderless_since = now;

  bool outranked =
      ours.can_lead
          ? std::tie(ours.log.era, ours.log.latest, ours.journal) < std::tie(theirs.era, theirs.latest, notice.sender)
          : ours.log.era < theirs.era || (other.leaderless_since && now >= *other.leaderless_since + patience);
  other.we_keep_log = ours.keeps_log;
  bool loses = notice.can_lead && !ours.keeps_log && (notice.keeps_log || outranked);

  if (offer_ && offer_->to == peer && !loses) offer_.reset();
  if (offer_) {
    yielded_ = offer_->to == peer && notice.accepted == offer_->number;
    return yielded_ ? verdict::we_yield : verdict::open;
  }
  if (loses && notice.offer == 0) {
    other.accepted = 0; // the peer may withdraw and accept this offer instead
    offer_ = open_offer{peer, ++offers_, now + patience};
    return verdict::offered;
  }
  if (notice.offer == 0 || !ours.can_lead) return verdict::open;
  return std::exchange(other.accepted, notice.offer) == notice.offer ? verdict::open : verdict::peer_yields;
}

fork_notice fork_resolution::notice_for(const node_name& peer, const side& ours) const {
  const auto& other = peers_.at(peer);
  fork_notice out{.sender = ours.journal, .receiver = other.journal, .can_lead = ours.can_lead && !offer_};
  out.last_change = ours.last_change;
  out.keeps_log = other.we_keep_log;
  if (offer_ && offer_->to == peer) out.offer = offer_->number;
  if (out.can_lead) out.accepted = other.accepted;
  return out;
}

bool fork_resolution::keeps_log() const {
  return std::ranges::any_of(peers_, [](const auto& peer) { return peer.second.we_keep_log; });
}

std::vector<node_name> fork_resolution::peers() const {
  std::vector<node_name> out;
  for (const auto& [name, peer] : peers_) out.push_back(name);
  return out;
}

} // namespace troupe::consensus
