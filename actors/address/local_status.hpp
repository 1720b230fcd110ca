// What this node does with each address right now. It comes from the keeper and not from the log, so it is true also
// without quorum. `status`, the role URLs and the hooks read it.
#pragma once

#include "messages/address/tracking.hpp"
#include "messages/types/ids.hpp"

#include <cstdint>
#include <map>

namespace troupe::address {

// Why this node does not serve an address by itself. The first one that applies counts.
enum class obstacle : std::uint8_t {
  none,        // it serves the address, or the log decides
  peer_serves, // by its claims, or by ARP answers from its MAC address
  shutting_down,
  fenced, // this boot was confirmed to be off
  overridden,
  maintenance,
  stopped,
  standby,
  banned,
  no_carrier,
  track_failed, // a required one, also of an address that must run with it
  not_tested,   // the carrier or a required track has no result yet
  answered,     // another machine answers ARP for it
  waiting,      // for the peer's claims to expire, or for unanswered ARP requests
};

struct local_address {
  bool is_active = false; // it is on its interface, and its gate lets the traffic pass
  bool stands_in = false; // it is active, and the log, as far as it is known here, has no holder on this node
  // Grows whenever it becomes active, and when it is active and the peer says that it has stood in.
  std::uint64_t activations = 0;
  obstacle why_not = obstacle::none;
  bool operator==(const local_address&) const = default;
};

struct local_status {
  // An address is missing until its state is known: before its first probe, and while a restarted daemon may still
  // adopt it.
  std::map<resource_name, local_address> addresses{};
  node_name peer{};      // set while `pair-failover` acts
  bool is_apart = false; // see docs/internals/safety-addresses.md
  bool has_log = false;  // this node has joined and is in contact with the voter, or is the voter
  bool operator==(const local_status&) const = default;
};

struct local_results {                              // from the tracker; newer than its record in the log
  std::vector<condition_result> conditions{};       // sorted by id
  std::map<condition_id, std::string> interfaces{}; // of each address's link that has a carrier and neighbours
  bool operator==(const local_results&) const = default;
};

// `troupe address stand-in`. True ignores stops, bans and standby, and false forbids this node to serve the address.
// They count only while this node has no log.
struct stand_in_overrides {
  std::map<resource_name, bool> serves{};
  bool operator==(const stand_in_overrides&) const = default;
};

} // namespace troupe::address
