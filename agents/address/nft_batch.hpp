// The netlink messages that define a table of nftables, and the transaction around them.
#pragma once

#include "agents/address/nft_rule.hpp"

namespace troupe::agents::address::nft {

netlink::request& message(netlink::request& to, int type, int flags, std::uint8_t family);
// Linux applies all messages that `fill` adds, or none.
netlink::request transaction(const std::function<void(netlink::request&)>& fill);

// Linux only stores these numbers. They tell nft how to print a set, and `nft --debug=mnl` shows them.
enum class key_type : std::uint8_t { ipv4_addr = 7, ipv6_addr = 8, mark = 19 };

struct hook {
  std::uint32_t number = 0;
  std::int32_t priority = 0;
};

// Appends to a transaction. The table, a set or a chain may exist already.
class table_writer {
public:
  table_writer(netlink::request& batch, std::uint8_t family, std::string name)
    : batch_(batch)
    , family_(family)
    , name_(std::move(name)) {}

  void create(); // also wakes a dormant table
  void delete_rules();
  void clear(const std::string& set);
  void set(const std::string& name, key_type key, std::uint32_t flags = 0);
  // Creates the set again, with the one element 1. nft prints that as 0x01000000 on a little-endian machine, so a
  // saved ruleset does not restore it. No rule may refer to the old set.
  void unsaved_flag(const std::string& name);
  void chain(const std::string& name, const std::vector<rule>& rules);
  void chain(const std::string& name, hook at, const std::vector<rule>& rules); // type filter, policy accept

private:
  void new_set(const std::string& name, key_type key, std::uint32_t flags, bool in_host_order);
  netlink::request& begin_chain(const std::string& name);
  void append(const std::string& chain, const std::vector<rule>& rules);

  netlink::request& batch_;
  std::uint8_t family_;
  std::string name_;
  std::uint32_t sets_ = 0;
};

} // namespace troupe::agents::address::nft
