// The lease under which a node serves its addresses. See docs/internals/safety-addresses.md.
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
  // Sorted. The node is cut off, and its peer sees that it serves these. Only reports and outage records read it.
  std::vector<resource_name> observed{};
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

inline constexpr std::size_t max_service_gaps = 8;        // of one address; earlier ones are added to the second
inline constexpr std::chrono::seconds save_gaps_every{2}; // so a gap with the cause `restart` may begin that much later

enum class gap_cause : std::uint8_t {
  peer,      // the other node served last
  unknown,   // it began before this daemon did
  no_quorum, // the others: this node served last
  restart,
  unfit,
  shutdown,
};

// A time in which nobody served an address, as far as one daemon knows. Durations count back from the report.
struct service_gap {
  stamp::duration since{};
  stamp::duration ended_ago{}; // 0 also while it lasts
  gap_cause why{};
  bool operator==(const service_gap&) const = default;
};

// Level 12 has only the sum of all gaps.
struct interruption {
  stamp::duration since{};     // the first begin
  stamp::duration downtime{};  // of all interruptions since; 0: there was none
  stamp::duration ended_ago{}; // the last end; 0 also while it lasts
  bool is_estimated = false;   // it began before this daemon did
  bool operator==(const interruption&) const = default;
};

struct served_address {
  resource_name resource{};
  interruption gap{};
  bool is_served = true;           // false: only the gaps are reported
  std::vector<service_gap> gaps{}; // feature::outage_ranges; oldest first
  bool operator==(const served_address&) const = default;
};

// What has happened outside the log. If `holder` is the author, it becomes the only holder of
// these addresses. Otherwise it is the author's peer, which is cut off, and the list replaces its `observed`.
struct addresses_served {
  node_name holder{};
  std::vector<served_address> addresses{}; // sorted by resource
  bool operator==(const addresses_served&) const = default;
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

struct claim_number {       // names one pair_claims
  std::uint64_t daemon = 0; // random, for each start
  duration sent{};          // on the sender's monotonic clock
  bool operator==(const claim_number&) const = default;
};
using address_id = std::uint32_t; // a hash of the IP address, so that all claims fit one datagram
// Each node of a pair sends this to the other, joined or not.
struct pair_claims {
  claim_number number{};
  claim_number heard{};             // the newest from the receiver
  bool has_log = false;             // the sender has joined, knows a leader, and its track results are in the log
  std::uint32_t stand_ins = 0;      // how often this daemon has begun to stand in
  std::vector<address_id> served{}; // sorted
  // These two are for feature::senior_holders.
  duration stood_in_at{};       // by the clock of `number`: its first stand-in since the pair was together; 0: none
  bool keeps_contested = false; // the receiver must yield what both serve
  bool operator==(const pair_claims&) const = default;
};
using lease_message = std::variant<lease_request, lease_answer, pair_claims>;

} // namespace troupe::address
