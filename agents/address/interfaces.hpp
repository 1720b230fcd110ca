// The interfaces of this machine and their addresses, through rtnetlink.
#pragma once

#include "agents/address/host.hpp"
#include "agents/address/netlink.hpp"

#include <optional>

namespace troupe::agents::address {

struct link {
  std::uint32_t index = 0;
  std::string name;
  link_state state = link_state::missing;
  bool has_neighbours = false; // it uses ARP and neighbour discovery
  bool in_vrf = false;
  bool takes_ipv6 = false;
  std::uint16_t hardware_type = 0;
  std::vector<std::uint8_t> hardware_address{}, broadcast{};
  bool operator==(const link&) const = default;
};

struct assigned_address {
  std::uint32_t link_index = 0;
  ip_address ip;
  std::uint32_t prefix = 0;
  ip_address peer{};         // equal to `ip`, except on a point-to-point link
  std::uint32_t flags = 0;   // IFA_F_...
  std::uint32_t metric = 0;  // of its prefix route
  std::uint32_t created = 0; // in hundredths of a second since the boot
  std::uint32_t valid = 0;   // the remaining lifetime in seconds
  std::string label{};       // of an IPv4 address

  [[nodiscard]] bool is_permanent() const;
  // Virtual IPs are deprecated. IPv6 then prefers any other address as the source of a connection. For IPv4 the flag
  // only marks an address that may leave.
  [[nodiscard]] bool is_virtual() const;
  [[nodiscard]] bool is_leased() const { return is_virtual() && !is_permanent(); } // it has a gate
  [[nodiscard]] bool network_contains(const ip_address& other) const {
    return ip.network(prefix) == other.network(prefix);
  }
};
using assigned_addresses = std::vector<assigned_address>;

using lifetime = std::optional<std::chrono::seconds>; // none: permanent

link link_in(const nlmsghdr& message);
std::optional<assigned_address> address_in(const nlmsghdr& message); // none: neither IPv4 nor IPv6

class interfaces {
public:
  // Whether an entry is the virtual IP, and not the same IP address on another interface.
  using selector = std::function<bool(const assigned_address& one, const assigned_addresses& all)>;

  result<assigned_addresses> addresses();
  result<std::vector<link>> links();
  result<std::optional<link>> find(const std::string& name);
  result<std::optional<link>> find(std::uint32_t index);
  // Whether a packet that arrives on `on` passes the reverse path filter. `to` is an address of this machine.
  bool accepts(const link& on, const ip_address& from, const ip_address& to);

  // `all` is a recent result of addresses().
  [[nodiscard]] static result<void> check_add(const link& on, const ip_address& ip, std::uint32_t prefix,
                                              const assigned_addresses& all);
  result<void> add(const link& on, const ip_address& ip, std::uint32_t prefix, const std::string& label, lifetime valid,
                   const assigned_addresses& all);
  // Linux takes the first IPv4 address of a network as the source of connections. Each selected address that precedes
  // the machine's own is removed and added again, so that it follows it.
  result<void> put_behind_own(const selector& is_ours);
  result<void> remove(const ip_address& ip, const selector& is_ours);
  // Affects the addresses that are present, and creates none.
  result<void> set_lifetimes(const std::map<ip_address, lifetime>& wanted, const selector& is_ours);

private:
  netlink::or_errno<void> ask(netlink::request what, const netlink::socket::reader& on_reply = {});
  result<std::optional<link>> find_link(netlink::request what);
  netlink::or_errno<void> write(assigned_address one, lifetime valid, int flags, const assigned_addresses& all);
  netlink::or_errno<void> create(assigned_address one, lifetime valid, const assigned_addresses& all);
  netlink::or_errno<void> erase(const assigned_address& one, const assigned_addresses& all);
  netlink::or_errno<void> promote_secondaries(const assigned_address& one);

  std::optional<netlink::socket> socket_;
};

} // namespace troupe::agents::address
