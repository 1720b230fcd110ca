// What a node has found out about its fitness to hold addresses.
//
// A *condition* is one track, or the carrier of an address's own interface. Results name it by a hash of its
// definition. A changed or reordered `track` list therefore never inherits the result of another condition, and a
// condition that several addresses share has one result.
#pragma once

#include "messages/config/virtual_ip.hpp"
#include "messages/types/ids.hpp"
#include "messages/types/time.hpp"

#include <cstdint>
#include <string>
#include <vector>

namespace troupe::address {

inline constexpr std::size_t max_foreign_ips = 256; // resources of IPaddr2 and similar agents whose carrier is followed
inline constexpr std::size_t max_results = config::max_virtual_ips * (config::max_tracks + 1) + max_foreign_ips;
inline constexpr std::size_t max_causes = 64; // results of one node that have a cause
inline constexpr std::size_t max_cause_bytes = 512;

using condition_id = ordinal<struct condition_tag>;

enum class verdict : std::uint8_t {
  unknown, // the first result is late
  holds,
  falling, // it holds, but the last check has failed
  failed,
  rising, // it has failed, but the last check has passed
};

[[nodiscard]] constexpr bool has_failed(verdict v) {
  return v == verdict::failed || v == verdict::rising;
}

inline constexpr std::size_t max_failed_spells = 8; // of one result; earlier ones are added to the first

// A time in which a condition failed. A node sends dates, and the log has cluster time.
struct failed_spell {
  stamp passed_at{};    // the last good test before; 0: this daemon has seen none
  stamp failed_at{};    // the first failed test
  stamp recovered_at{}; // the first good test after; 0: there is none yet
  bool operator==(const failed_spell&) const = default;
};

struct condition_result {
  condition_id id{};
  verdict is{};
  std::string cause{}; // of a failed condition, for people; may be empty
  // Those that the log does not have yet. The record keeps the last that it got (feature::outage_ranges).
  std::vector<failed_spell> spells{};
  bool lacks_interface = false; // of a link: the address cannot be added (feature::missing_interfaces)
  stamp since{};                // only in the record: when it last began or ceased to fail (feature::address_options)
  bool operator==(const condition_result&) const = default;
};

inline constexpr std::size_t max_asked_peers = 3;
inline constexpr std::size_t max_ip_text = 45;
inline constexpr std::size_t max_hardware_address_text = 95; // 32 octets

// What a node has learned by ARP or neighbour solicitation on the interface of one address.
// A peer that has neither answered nor been silent for long is in neither list.
struct neighbourhood {
  condition_id link{};
  std::string own_ip{};             // for which peers can ask; empty: the interface has no address of its own
  std::string own_mac{};            // hardware addresses are in lower case, with colons
  std::vector<node_name> reached{}; // sorted
  std::vector<node_name> silent{};  // sorted
  bool has_reached = false;         // a peer has answered since this daemon started
  std::string other_mac{};          // only from the holder: another machine that answers for the address
  bool operator==(const neighbourhood&) const = default;
};

// All results of one node. The record ends when the node is lost, leaves or reboots.
struct tracking_results {
  std::vector<condition_result> conditions{}; // sorted by id
  std::vector<neighbourhood> networks{};      // sorted by link; only of interfaces that have a carrier
  bool operator==(const tracking_results&) const = default;
};

} // namespace troupe::address
