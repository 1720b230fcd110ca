// What the state and the track results say about the addresses with `pair-failover` on one node. Pure.
#pragma once

#include "actors/address/local_status.hpp"
#include "messages/config/virtual_ip.hpp"
#include "messages/types/time.hpp"

#include <vector>

namespace troupe::cluster {
class state;
} // namespace troupe::cluster

namespace troupe::address {

enum class logged : std::uint8_t { no, starting, running, stopping, pinned }; // this node's holder in the log

struct pair_address {
  resource_name resource{};
  config::virtual_ip ip{};
  resource_name first{}; // of the addresses that must run together; this node asks only for that one
  bool ignores_arp = false;
  std::string interface{}; // empty: nobody can be asked there
  std::string peer_mac{};  // empty: not known
  obstacle forbidden = obstacle::none;
  obstacle unfit = obstacle::none;
  logged here = logged::no;
  bool peer_holds = false;
  bool peer_is_starting = false;
  bool peer_owes_probe = false;
  bool is_observed = false; // on the peer
  bool may_adopt = false, peer_may_adopt = false;
};

struct pair_view {
  node_name peer{};      // empty: the key does not act
  bool is_first = false; // by name
  duration length{};     // `tolerate`
  bool is_voter = false;
  bool has_log = false; // this daemon has joined, knows a leader, and the log has its track results
  bool peer_is_online = false;
  bool is_fenced = false;
  std::vector<pair_address> addresses{}; // sorted by resource
  bool peer_has_left = false;            // gracefully, so it serves nothing
  bool takes_gaps = false;               // feature::outage_ranges
  bool knows_seniority = false;          // feature::senior_holders
};

struct own_facts {
  node_name self{};
  boot_id boot{};
  session_id session{}; // 0: none
  bool knows_leader = false;
  local_results results{};
};

[[nodiscard]] pair_view view_of_pair(const cluster::state& s, const own_facts& own);

} // namespace troupe::address
