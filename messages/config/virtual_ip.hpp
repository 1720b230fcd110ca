// The built-in agent troupe:address, and its parameters.
#pragma once

#include "messages/config/config.hpp"
#include "messages/types/result.hpp"

namespace troupe::config {

class model;

inline constexpr std::size_t max_virtual_ips = 256; // resources of this agent in one cluster
inline constexpr std::size_t max_interface_name = 15;
inline constexpr std::string_view builtin_standard = "troupe";

struct virtual_ip {
  std::string ip;           // as inet_ntop writes it, so that equal addresses have equal texts
  std::uint32_t prefix = 0; // length in bits
  std::string interface{};  // empty: the one that has an address of the same network
  std::string label{};      // of an IPv4 address, such as eth0:1
  [[nodiscard]] bool is_v6() const { return ip.find(':') != std::string::npos; }
  auto operator<=>(const virtual_ip&) const = default;
};

[[nodiscard]] agent_ref address_agent();
[[nodiscard]] bool is_address(const resource& r);
[[nodiscard]] bool has_label(const resource& r); // it is an address with that parameter

// There is an address, and no other resource waits for a proof when a node is lost: each is a clone with an independent
// instance on every node.
[[nodiscard]] bool needs_only_leases(const model& m);

// The addresses that depend on nothing but their lease: no other resource has to run with them or before them, and only
// a proof that includes the lease frees them.
[[nodiscard]] std::set<resource_name> independent_addresses(const model& m);

// All addresses, in sets that a group or a mandatory colocation keeps on one node. Each set is sorted.
[[nodiscard]] std::vector<std::vector<resource_name>> address_sets(const model& m);

// "10.0.0.200/24" or "fd00::200/64". Without a prefix length it is a host address: /32 or /128.
[[nodiscard]] result<virtual_ip> parse_virtual_ip(std::string_view text);
// A parameter value for comparison between agents: an IP address loses its prefix length and gets one spelling.
[[nodiscard]] std::string comparable_value(const std::string& value);
// From the parameters `ip`, `interface` and `label`.
[[nodiscard]] result<virtual_ip> virtual_ip_of(const resource& r);
[[nodiscard]] std::string to_text(const virtual_ip& address); // "10.0.0.200/24"

} // namespace troupe::config
