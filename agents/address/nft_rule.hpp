// One rule of nftables, as a list of the kernel's expressions. Linux 5.14 has all of them.
//
// The expressions are those that nft generates for the syntax in the comments. nft can therefore print the rules, and
// load what it has printed.
#pragma once

#include "agents/address/netlink.hpp"

#include <chrono>

namespace troupe::agents::address::nft {

inline constexpr std::uint32_t loopback_index = 1; // in every network namespace
// The longest tick of Linux. It rounds a timeout down to ticks, and an element with a timeout of 0 never expires.
inline constexpr std::chrono::milliseconds longest_tick{10};

// An address in the network header.
struct address_field {
  std::uint32_t offset = 0;
  bool is_v6 = false;
  bool is_source = false;
};
inline constexpr address_field ip_saddr{.offset = 12, .is_source = true};
inline constexpr address_field ip_daddr{.offset = 16};
inline constexpr address_field ip6_saddr{.offset = 8, .is_v6 = true, .is_source = true};
inline constexpr address_field ip6_daddr{.offset = 24, .is_v6 = true};
// These offsets hold for hardware addresses of 6 octets. nft has no name for the fields of other ARP packets.
inline constexpr address_field arp_saddr_ip{.offset = 14, .is_source = true};
inline constexpr address_field arp_daddr_ip{.offset = 24};

class rule {
public:
  rule& ip_version_of(address_field field);                 // meta nfproto ipv4, or ipv6
  rule& icmpv6_type(std::uint8_t type);                     // icmpv6 type TYPE
  rule& is_in(address_field field, const std::string& set); // FIELD @SET
  rule& is_local(address_field field);                      // fib saddr type local, or daddr
  rule& has_key(const std::string& set, std::uint32_t key); // meta mark & 0 | KEY @SET
  rule& lacks_one(const std::string& set);                  // meta mark & 0 | 1 != @SET
  rule& comes_from_loopback();                              // iif lo
  rule& protocol(std::uint8_t number);                      // meta l4proto NUMBER
  rule& is(address_field field, const ip_address& ip);      // FIELD IP

  rule& add_to(const std::string& set, address_field field,
               std::chrono::milliseconds timeout); // add @SET { FIELD timeout T }
  rule& restart(const std::string& set, std::uint32_t key,
                std::chrono::milliseconds timeout); // update @SET { meta mark & 0 | KEY timeout T }

  rule& then(const rule& more);
  rule& drop();
  rule& return_to_caller();
  rule& jump(const std::string& chain);
  rule& go_to(const std::string& chain);

  void put_into(netlink::request& message) const;

private:
  using writer = std::function<void(netlink::request&)>;
  struct expression {
    std::string name;
    writer put_attributes;
  };

  rule& add(std::string name, writer put_attributes);
  // These work on one register.
  rule& load_meta(std::uint32_t key);
  rule& load_payload(std::uint32_t header, std::uint32_t offset, std::uint32_t length);
  template <class T>
  rule& equals(T value);
  rule& load_constant(std::uint32_t value);
  rule& lookup(const std::string& set, std::uint32_t flags = 0);
  rule& change_set(std::uint32_t operation, const std::string& set, std::chrono::milliseconds timeout);
  rule& verdict(int code, const std::string& chain = {});

  std::vector<expression> expressions_;
};

} // namespace troupe::agents::address::nft
