// The encoded rules, compared with those that nft makes from their text.
#include "agents/address/test_network.hpp"

namespace troupe::agents::address::testing {

constexpr const char* rules_in_both_tables = R"(
  set gated4 { type ipv4_addr; elements = { 10.0.0.200 }; }
  set gated6 { type ipv6_addr; elements = { fd00::200 }; }
  set closed4 { type ipv4_addr; }
  set closed6 { type ipv6_addr; elements = { fd00::200 }; }
  set timer0 { type mark; flags timeout; }
  set timer1 { type mark; flags timeout; }
  set active0 { type mark; }
  set active1 { type mark; elements = { 0 }; }
  set boot { type mark; elements = { $boot }; }
  set started0 { type ipv4_addr; flags dynamic, timeout; }
  set started1 { type ipv4_addr; flags dynamic, timeout; }
  set started2 { type ipv4_addr; flags dynamic, timeout; }
  set started3 { type ipv4_addr; flags dynamic, timeout; }
  set renewed { type mark; flags dynamic, timeout; }
  set original { type mark; elements = { 0x01000000 }; }
  chain lease {
    meta mark & 0 @renewed return
    meta mark & 0 | 1 @renewed return
    meta mark & 0 | 2 @renewed return
    meta mark & 0 | 3 @renewed return
    meta mark & 0 @active0 meta mark & 0 @timer0 return
    meta mark & 0 @active1 meta mark & 0 @timer1 return
    meta mark & 0 @active0 meta mark & 0 @timer0 return
    drop
  }
)";

constexpr const char* rules_in_inet_table = R"(
  chain saddr4 { meta mark & 0 | 1 != @original return; ip saddr @closed4 drop; goto lease; }
  chain daddr4 { meta mark & 0 | 1 != @original return; ip daddr @closed4 drop; goto lease; }
  chain saddr6 { meta mark & 0 | 1 != @original return; ip6 saddr @closed6 drop; goto lease; }
  chain daddr6 { meta mark & 0 | 1 != @original return; ip6 daddr @closed6 drop; goto lease; }
  chain gates {
    ip saddr @gated4 fib saddr type local jump saddr4
    ip daddr @gated4 fib daddr type local jump daddr4
    ip6 saddr @gated6 fib saddr type local jump saddr6
    ip6 daddr @gated6 fib daddr type local jump daddr6
  }
  chain prerouting { type filter hook prerouting priority -500; policy accept; jump gates; }
  chain postrouting { type filter hook postrouting priority 500; policy accept; jump gates; }
  chain output {
    type filter hook output priority -500; policy accept;
    jump gates
    icmpv6 type nd-neighbor-advert ip6 saddr @gated6 jump saddr6
  }
)";

constexpr const char* rules_in_arp_table = R"(
  chain input { type filter hook input priority -500; policy accept; }
  chain saddr4 { meta mark & 0 | 1 != @original return; arp saddr ip @closed4 drop; goto lease; }
  chain output { type filter hook output priority -500; policy accept; arp saddr ip @gated4 jump saddr4; }
)";

TEST_CASE("address rules: nft prints the tables as it prints their text") {
  network net;
  if (!net.set_up()) return;
  net.set_gates({{ipv4.vip, gate::leased}, {ipv6.vip, gate::closed}});
  net.client.run(fmt::format("nft -D boot=0x$(head -c 8 /proc/sys/kernel/random/boot_id) -f - <<'END'\n"
                             "table inet troupe_test {{ {0} {1} }}\ntable arp troupe_test {{ {0} {2} }}\nEND\n",
                             rules_in_both_tables, rules_in_inet_table, rules_in_arp_table));
  CHECK(net.holder.run("nft list ruleset") == net.client.run("nft list ruleset"));
}

TEST_CASE("address rules: a ruleset that is saved, flushed and loaded again is repaired") {
  network net;
  if (!net.set_up()) return;
  const traffic flow(net, ipv4);
  net.serve(ipv4, 60s);
  const auto rules = [&] {
    return net.holder.run("nft --terse list ruleset | sed -E 's/127[.0-9]+/TAG/; /^\\s*size /d' | sort");
  };
  const auto before = rules();
  CHECK(net.holder.run("saved=$(nft list ruleset); nft flush ruleset; echo \"$saved\" | nft -f -") == "");
  CHECK(eventually([&] { return rules() == before; })); // without the second copy of each rule
  CHECK(flow.passes());
  net.renew(ipv4, 0s);
  CHECK(flow.is_dropped());
}

TEST_CASE("address rules: rules that Linux refuses are reported with the fix") {
  network net;
  if (!net.set_up()) return;
  // A test cannot remove a module. Linux refuses a jump to a base chain with EOPNOTSUPP, as it does a missing family.
  net.holder.run("nft add table arp troupe_test; "
                 "nft add chain arp troupe_test saddr4 '{ type filter hook input priority 0; }'");
  const auto refused = net.try_set_gates({{ipv4.vip, gate::leased}}, false);
  REQUIRE_FALSE(refused);
  CHECK(refused.error().text == "cannot install the nftables tables troupe_test: Operation not supported. Check that "
                                "the kernel has nftables for inet and arp, and the module nft_fib_inet");
}

} // namespace troupe::agents::address::testing
