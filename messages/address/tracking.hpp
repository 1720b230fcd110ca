// What a node has found out about its fitness to hold addresses (feature::addresses).
//
// A *condition* is one track, or the carrier of an address's own interface. Results name it by a hash of its
// definition. A changed or reordered `track` list therefore never inherits the result of another condition, and a
// condition that several addresses share has one result.
#pragma once

#include "messages/config/virtual_ip.hpp"
#include "messages/types/ids.hpp"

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

struct condition_result {
  condition_id id{};
  verdict is{};
  std::string cause{}; // of a failed condition, for people; may be empty
  bool operator==(const condition_result&) const = default;
};

// All results of one node. The record ends when the node is lost, leaves or reboots.
struct tracking_results {
  std::vector<condition_result> conditions{}; // sorted by id
  bool operator==(const tracking_results&) const = default;
};

} // namespace troupe::address
