// Probes each configured address of each reachable peer. A link uses one address at a time and small packets, so it
// does not notice a dead spare network, blocked TCP on a spare network, or an MTU black hole.
//
// The results are only warnings. Replies are not authenticated, so no link and no action may depend on them.
// The monitor has no clock: its owner starts each round, and a probe that is still unanswered then counts as lost.
// Probes use the channels of link number 0, which no link has.
#pragma once

#include "transport/switchboard.hpp"

namespace troupe::transport {

enum class path_fault : std::uint8_t {
  unreachable,       // no UDP reply at this address, although the peer replies at another one
  tcp_blocked,       // UDP passes, TCP does not
  datagrams_too_big, // an MTU black hole below max_datagram
  full_packets_lost, // an MTU black hole that all cluster traffic passes
};

struct path_problem {
  node_name peer;
  endpoint address;
  path_fault fault{};
  bool operator==(const path_problem&) const = default;
};

class path_monitor {
public:
  static constexpr unsigned rounds_to_report = 3;  // consecutive rounds without a reply
  static constexpr unsigned copies_after_loss = 4; // of a datagram, so that packet loss is not reported as a fault
  static constexpr std::size_t max_peers_per_round = 64; // more peers take turns

  // Both arguments outlive the monitor.
  path_monitor(const switchboard& board, network& net)
    : board_(board)
    , network_(net) {}

  // A node with fewer networks than its peer, such as a witness, is not expected to reach all addresses of the peer.
  void set_own_networks(std::size_t count) { own_networks_ = count; }
  // Evaluates the last round and starts the next one. Peers without a working datagram link are skipped.
  void next_round(const std::set<node_name>& peers);
  // Returns true if the event belongs to a probe. All other events are for the switchboard.
  bool consume(const network_event& event);
  [[nodiscard]] std::vector<path_problem> problems() const;
  // True if the link is silent, the peer has answered at no address in its last round, or TCP passes to none.
  // A link alone shows only one direction: a peer that receives nothing still sends.
  [[nodiscard]] bool is_unreached(const peer_link& link) const;

private:
  struct check {
    bool waiting = false; // for a reply in this round
    unsigned lost = 0;    // consecutive rounds, at most rounds_to_report
    void end_round();
    [[nodiscard]] bool failed() const { return lost == rounds_to_report; }
  };
  struct path {
    check small, large, full, tcp;
  };
  using paths = std::map<endpoint, path>;

  [[nodiscard]] bool is_reachable(const node_name& peer) const;
  void end_round();
  void probe_peer(const peer_link& link);
  void probe_udp(const peer_link& link, const endpoint& address, std::size_t size, check& result);
  void probe_tcp(const peer_link& link, const endpoint& address, check& result);
  bool on_datagram(byte_view data);

  const switchboard& board_;
  network& network_;
  std::size_t own_networks_ = 1;
  std::map<node_name, paths> peers_;
  // The probes of this round. They point into peers_, from which entries are removed only between rounds.
  std::map<channel_id, check*> datagrams_;
  std::map<stream_id, check*> streams_;
  node_name last_peer_;
  std::set<node_name> probed_;     // in this round
  std::set<node_name> unanswered_; // in their last round
  std::uint16_t last_channel_ = 0;
};

} // namespace troupe::transport
