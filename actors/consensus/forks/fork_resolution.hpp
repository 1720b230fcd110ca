// Decides which side of a forked log gives up its log. Pure.
//
// A node yields only to a peer whose log can continue, and never gives up the only log with operator changes.
// Otherwise, if both logs can continue, the one with more changes of voters wins: a restored sole voter has missed the
// elections that let its peer continue. The two nodes judge at different moments, so each could find that it loses.
// Therefore the loser first makes an offer, and yields when the winner accepts it. A node accepts no offer while its
// own is open.
#pragma once

#include "messages/log_summary.hpp"

#include <map>

namespace troupe::consensus {

class fork_resolution {
public:
  struct side { // this node, compared with one peer
    journal_id journal{};
    log_summary log{};
    bool can_lead = false;
    bool has_leader = false; // follows a leader that shares its log
    milestone last_change{};
    bool keeps_log = false; // only this log has operator changes since the fork
  };
  enum class verdict : std::uint8_t { open, offered, peer_yields, we_yield };

  // `first_offer` is random, so that an answer to an earlier daemon matches nothing.
  explicit fork_resolution(std::uint64_t first_offer)
    : offers_(first_offer) {}

  void add(const node_name& peer, journal_id journal) { peers_.try_emplace(peer, forked_peer{journal}); }
  // A peer that has a new journal has given up its side of the fork.
  void heard(const node_name& peer, journal_id journal);
  void keep_only(const std::vector<node_name>& nodes);

  // Returns each verdict but `open` once. A side without a leader gets `patience` to elect one.
  verdict receive(const node_name& peer, const fork_notice& notice, const log_summary& theirs, const side& ours,
                  instant now, duration patience);
  [[nodiscard]] fork_notice notice_for(const node_name& peer, const side& ours) const;
  void expire_offer(instant now);

  [[nodiscard]] bool has(const node_name& peer) const { return peers_.contains(peer); }
  [[nodiscard]] std::vector<node_name> peers() const;
  [[nodiscard]] bool keeps_log() const; // against some peer, as of its last notice
  [[nodiscard]] bool has_yielded() const { return yielded_; }

private:
  struct forked_peer {
    journal_id journal{};
    std::uint64_t accepted = 0;
    std::optional<instant> leaderless_since{}; // this node, while the peer could lead
    bool we_keep_log = false;
  };
  struct open_offer {
    node_name to;
    std::uint64_t number = 0;
    instant expires{};
  };

  std::map<node_name, forked_peer> peers_;
  std::optional<open_offer> offer_;
  std::uint64_t offers_;
  bool yielded_ = false;
};

} // namespace troupe::consensus
