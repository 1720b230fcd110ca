// The transport of one node, whole and pure: env.network's events and other people's payloads go in, effects come out.
// It owns the identity, the doorman and a link for each node of the directory, and sorts: a datagram by the link number
// in its channel, a stream by who introduced itself on it, a stranger to the doorman.
//
// Whoever drives it (an actor, the simulator, a test) calls one input, then carry_out(), and again tick() at
// deadline().
#pragma once

#include "transport/doorman.hpp"
#include "transport/peer_link.hpp"

#include <memory>
#include <set>

namespace troupe::transport {

// A link on demand ends when nothing was said over it for so long. It is dialled only by who has something to say:
// else each end would call the other one back when that hangs up.
inline constexpr duration idle_link_ends = std::chrono::minutes{1};

class switchboard {
public:
  switchboard(identity me, terms ours, session_id session, secret_bytes<32> cookie_key, link_timing timing = {})
    : me_(std::move(me))
    , ours_(ours)
    , session_(session)
    , timing_(timing)
    , doorman_(std::move(cookie_key)) {}
  switchboard(const switchboard&) = delete; // its links point at its identity
  switchboard& operator=(const switchboard&) = delete;

  // Links to nodes that are gone, have another key or are revoked end; new ones begin. Our own entry is left out.
  void set_directory(const moment& m, directory_of_keys directory, effects& out);
  // Further addresses for the nodes of any directory (peer_addresses.hpp). The keys of the seeds are not used.
  void set_seeds(std::map<node_name, pinned_node> seeds);
  void set_plants(link_plants plants) { plants_ = plants; } // for links that begin later
  void set_terms(const terms& ours, session_id session);
  void set_timing(const link_timing& timing);
  [[nodiscard]] const link_timing& timing() const { return timing_; }
  // False, and nothing is done, for a node that is not in the directory. `payload` is within its route's limit.
  bool send(const moment& m, const node_name& to, route by, message_kind kind, byte_view payload, effects& out);
  // Drops the message instead of queueing it if this route is not connected yet. The link is opened in either case.
  void send_if_connected(const moment& m, const node_name& to, route by, message_kind kind, byte_view payload,
                         effects& out);
  void on_event(const moment& m, network_event event, effects& out);
  void reject(const moment& m, refusal why, const endpoint& from, effects& out); // input that was handled elsewhere
  void dialled(const node_name& whom, stream_id stream);
  void tick(const moment& m, effects& out);
  [[nodiscard]] std::optional<instant> deadline() const;

  [[nodiscard]] const identity& me() const { return me_; }
  [[nodiscard]] const refusal_log& refusals() const { return refusals_; }
  [[nodiscard]] const doorman& door() const { return doorman_; }
  [[nodiscard]] const peer_link* link(const node_name& name) const;

private:
  struct numbered_link {
    std::uint16_t number;
    std::unique_ptr<peer_link> link;
    std::optional<instant> used_at{}; // of one on demand
    std::optional<instant> due{};     // as it stands in due_
    std::optional<stream_id> stream{}; // as it stands in by_stream_
  };

  void on(const moment& m, datagram_received& event, effects& out);
  void on(const moment& m, stream_accepted& event, effects& out);
  void on(const moment& m, stream_connected& event, effects& out);
  void on(const moment& m, stream_data& event, effects& out);
  void on(const moment& m, stream_closed& event, effects& out);
  void on_hello(const moment& m, const datagram_received& event, effects& out);
  void introduce(const moment& m, stream_id stream, const doorman::introduction& who, effects& out);
  numbered_link& begin_link(pinned_node with);
  void give_seed(peer_link& to) const;
  void end_link(const moment& m, const node_name& name, numbered_link& l, effects& out);
  peer_link* link_for(const moment& m, const node_name& name, bool to_send); // begins one on demand
  void note_use(const moment& m, std::size_t from, const effects& out);
  peer_link* link_with(const node_name& name);
  peer_link* link_of(channel_id channel);
  peer_link* link_of(stream_id stream);
  peer_link* touch(numbered_link& l);
  void file_touched();
  std::uint16_t free_number();
  void count_refusals(const moment& m, std::size_t from, effects& out);

  identity me_;
  terms ours_;
  session_id session_;
  link_timing timing_;
  doorman doorman_;
  directory_of_keys directory_;
  std::map<node_name, pinned_node> seeds_;
  link_plants plants_;
  std::map<node_name, numbered_link> links_;
  // A hub has a thousand links, and an event concerns one: none may cost a walk over all of them.
  std::map<std::uint16_t, numbered_link*> by_number_;
  std::map<stream_id, numbered_link*> by_stream_;   // the last one that each link was looked for by
  std::set<std::pair<instant, std::uint16_t>> due_; // when which number wants a tick
  std::vector<std::uint16_t> touched_;              // by the input under way: their place in due_ may be wrong
  std::uint16_t last_number_ = 0;
  refusal_log refusals_;
};

// Hands effects to the network, and those that are not for it to `take`: message_received, link_changed, host_answered,
// turned_away.
void carry_out(effects& asked, network& net, switchboard& board, const std::function<void(effect&&)>& take);

} // namespace troupe::transport
