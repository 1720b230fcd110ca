// The lease under which a node serves its addresses (feature::addresses). See docs/internals/safety-addresses.md.
#pragma once

#include "messages/config/virtual_ip.hpp"
#include "messages/types/ids.hpp"
#include "messages/types/time.hpp"

#include <chrono>
#include <variant>
#include <vector>

namespace troupe::address {

inline constexpr std::size_t max_lease_terms = 8;

// --- in the state ---

enum class protection : std::uint8_t {
  guarded,   // the node serves the address only while its lease runs, so the expiry of the lease frees it
  unguarded, // it was found there or has left maintenance, and the node has not confirmed its gate yet
  pinned,    // in maintenance or unmanaged: it is served without a lease, also while the daemon is down
  surplus,   // a stray instance, which is about to be stopped
};

struct held_address {
  resource_name resource{};
  config::virtual_ip ip{};
  protection how{};
  bool operator==(const held_address&) const = default;
};

struct lease_terms {
  std::vector<node_name> voters{}; // sorted
  std::chrono::milliseconds length{};
  bool operator==(const lease_terms&) const = default;
};

// Exists while the node holds an address, or has not confirmed an expiry.
struct lease_record {
  log_index id{};
  std::vector<lease_terms> terms{};      // all that the node may still be using, oldest first; never empty
  std::vector<held_address> addresses{}; // sorted by resource
  std::vector<node_name> lapsed_at{};    // sorted: voters whose grants have run out, and that grant no more
  bool revoked = false;                  // the node is lost, so no voter grants
  bool expired = false;                  // a proof has freed addresses that may still be on the node's interfaces
  stamp lapsed_since{};                  // cluster time of the first lapse in `lapsed_at`; no rule reads it
  bool operator==(const lease_record&) const = default;
};

// --- in the log, as part of command::address_report ---

struct lease_lapsed { // from a voter
  node_name holder{};
  log_index lease{};
  bool withdrawn = false; // the holder asks again, and the voter wants to grant
  bool operator==(const lease_lapsed&) const = default;
};

// From the holder: its firewall matches this version of the record. After an expiry, the freed addresses are gone.
// Otherwise its timer was granted under the newest terms, and each unguarded address has a gate.
struct lease_confirmed {
  log_index version{};
  bool operator==(const lease_confirmed&) const = default;
};

// --- between nodes, as datagrams of transport::message_kind::lease ---

struct lease_request {
  log_index lease{};
  std::uint64_t round = 0;
  std::chrono::milliseconds length{}; // 0: only tests that the voter answers
  bool operator==(const lease_request&) const = default;
};
struct lease_answer {
  std::uint64_t round = 0;
  bool granted = false;
  bool operator==(const lease_answer&) const = default;
};
using lease_message = std::variant<lease_request, lease_answer>;

} // namespace troupe::address
