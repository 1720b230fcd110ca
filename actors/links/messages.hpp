// What the links actor is told and what it tells.
#pragma once

#include "actors/env/caf.hpp"
#include "actors/links/member_certificate.hpp"
#include "conf/timers.hpp"
#include "transport/enrollment/gate.hpp"
#include "transport/path_monitor.hpp"
#include "transport/switchboard.hpp"

namespace troupe::links {

// --- told ---
struct post { // may be lost: whoever must know asks again
  node_name to;
  transport::route by{};
  transport::message_kind kind{};
  byte_buffer payload;
};
struct post_to_all { // the same to each, in this order
  std::vector<node_name> to;
  transport::route by{};
  transport::message_kind kind{};
  byte_buffer payload;
  bool only_if_connected = false; // otherwise it is queued until there is a connection
};
struct subscribe { // messages of this kind, and (kind unset) changes of links, go to `to`
  std::optional<transport::message_kind> kind;
  caf::actor to;
};
struct watch_streams { // stream_lost goes to `to`
  caf::actor to;
};
struct keys_changed {
  transport::directory_of_keys keys;
  std::size_t own_networks = 1; // the number of addresses that the configuration gives this node
  std::set<node_name> restricted{};
};
struct timers_are { // those of the configuration that is now in force
  conf::timers timers;
};
struct terms_changed {
  transport::terms ours;
  session_id session;
};

struct certificates_are { // each is sent to its issuer while the link to that node is down
  std::map<node_name, member_certificate> by_issuer;
};

struct join_tokens_are {
  std::vector<public_key> keys;
};
struct subscribe_to_joins { // join_asked goes to `to`
  caf::actor to;
};
struct join_answer {
  transport::enrollment::request_id id;
  transport::endpoint to;
  transport::enrollment::reply what;
};

struct ask_links {}; // answered with links_status
struct probe_paths {}; // starts the next round of the path monitor; answered with links_status

// --- tells ---
struct delivered { // authenticated, not decoded
  node_name from;
  transport::envelope head;
  byte_buffer payload;
  bool restricted = false; // the sender is a restricted node
};
struct join_asked {
  transport::enrollment::authentic_request request;
};
struct certificate_shown { // it has this node's signature. To who reads `joining`.
  member_certificate certificate;
};
struct link_is {
  node_name peer;
  transport::link_state state;
};
struct stream_lost { // it was open, and some of what was posted, either way, was lost with it; what is posted now waits
  node_name peer;
};
struct host_is_up { // its daemon is away
  node_name peer;
};

struct links_status { // for people
  struct link {
    node_name peer;
    bool datagrams = false;
    bool stream = false;
  };
  struct refused {
    transport::refusal why{};
    std::uint64_t count = 0;
    transport::endpoint last_from;
    node_name last_who; // as it calls itself; empty: nobody can tell
    stamp last;
    duration age; // of the last
  };
  std::vector<link> links;
  std::vector<node_name> on_demand{};  // all other nodes: a link is made when there is something to say
  std::vector<refused> refused_so_far; // kinds that occurred
  std::vector<transport::path_problem> problems{};
  std::vector<std::pair<node_name, transport::endpoint>> unreached{}; // with their first address
  std::vector<node_name> older{}; // connected, and with a program of a lower level than ours
};

// --- from env.network ---
// A member was turned away, because it belongs to another lineage; now and then. To who reads `joining`.
struct other_lineage {
  node_name who;
};

struct network_said {
  transport::network_event event;
};

} // namespace troupe::links
