// The rules are encoded without libnftables, because its licence, GPL-2.0-only, is incompatible with Apache-2.0.
#include "agents/address/gate_rules.hpp"

#include "agents/address/nft_batch.hpp"

#include <algorithm>
#include <netinet/icmp6.h>
#include <netinet/in.h>

// These depend on glibc's headers above.
#include <linux/netfilter.h>
#include <linux/netfilter/nf_tables.h>
#include <linux/netfilter_arp.h>

namespace troupe::agents::address::gate_rules {

using nft::rule;

namespace {

// Before connection tracking and DNAT, and after SNAT, which also restores the source of replies to DNAT.
constexpr std::int32_t early = -500, late = 500;

rule pass_while_running(std::size_t timer) {
  return rule().has_key(active_sets.at(timer), 0).has_key(timer_sets.at(timer), 0).return_to_caller();
}

void begin_rules(nft::table_writer& table) {
  table.delete_rules();
  table.unsaved_flag(original_set);
  // These elements have the timeouts of the old rules, or of a saved ruleset. JSON saves less than a second as "never".
  table.clear(renewed_set);
  for (const auto* set : started_sets) table.clear(set);
  std::vector<rule> lease;
  for (std::uint32_t window = 0; window < started_sets.size(); ++window)
    lease.push_back(rule().has_key(renewed_set, window).return_to_caller());
  // The last but one passes a packet that was between the two before it when timer 0 became the active one.
  lease.insert(lease.end(), {pass_while_running(0), pass_while_running(1), pass_while_running(0), rule().drop()});
  table.chain("lease", lease);
}

// `step` and `round` are the fields of the packet, and `applies` matches the packets that have them. Returns the rules
// for a base chain.
std::vector<rule> add_renewal(nft::table_writer& table, const renewal_rules& renewal, rule applies,
                              nft::address_field step, nft::address_field round) {
  if (renewal.length == std::chrono::milliseconds{}) return {};
  rule start;
  std::vector<rule> grant;
  for (std::uint32_t i = 0; i < started_sets.size(); ++i) {
    start.add_to(started_sets.at(i), round, renewal.window(i));
    grant.push_back(
        rule().is_in(round, started_sets.at(i)).restart(renewed_set, i, renewal.length - renewal.window(i)).drop());
  }
  std::vector<rule> all{rule(applies).is(step, renewal.start).then(start).drop()};
  for (const auto& each : grant) all.push_back(rule(applies).is(step, renewal.grant).then(each));
  all.push_back(rule(applies).is(step, renewal.grant).drop());
  table.chain("renewal", all);
  return {applies.comes_from_loopback().jump("renewal")};
}

std::string gate_of(nft::address_field field) {
  return std::string(field.is_source ? "saddr" : "daddr") + (field.is_v6 ? "6" : "4");
}

// `applies` matches the packets that have the field.
void add_gate(nft::table_writer& table, rule applies, nft::address_field field) {
  table.chain(gate_of(field), {rule().lacks_one(original_set).return_to_caller(),
                               applies.is_in(field, closed_sets.at(field.is_v6)).drop(), rule().go_to("lease")});
}

void ip_rules(nft::table_writer table, const renewal_rules& renewal) {
  begin_rules(table);
  std::vector<rule> checks;
  for (const auto field : {nft::ip_saddr, nft::ip_daddr, nft::ip6_saddr, nft::ip6_daddr}) {
    add_gate(table, rule().ip_version_of(field), field);
    // Traffic for an address that has left this machine is on its way to the new holder.
    checks.push_back(
        rule().ip_version_of(field).is_in(field, gated_sets.at(field.is_v6)).is_local(field).jump(gate_of(field)));
  }
  table.chain("gates", checks);
  auto arriving = add_renewal(table, renewal, rule().ip_version_of(nft::ip_saddr).protocol(renewal_protocol),
                              nft::ip_saddr, nft::ip_daddr);
  arriving.push_back(rule().jump("gates"));
  table.chain("prerouting", {NF_INET_PRE_ROUTING, early}, arriving);
  table.chain("postrouting", {NF_INET_POST_ROUTING, late}, {rule().jump("gates")});
  // A new IPv6 address answers solicitations slightly before its local route exists.
  table.chain("output", {NF_INET_LOCAL_OUT, early},
              {rule().jump("gates"),
               rule().icmpv6_type(ND_NEIGHBOR_ADVERT).is_in(nft::ip6_saddr, gated_sets[1]).jump("saddr6")});
}

// Requests for the address go unanswered because the replies are dropped. Nothing is dropped on input: the new holder's
// announcement is a request for the address too.
void arp_rules(nft::table_writer table, const renewal_rules& renewal) {
  begin_rules(table);
  table.chain("input", {NF_ARP_IN, early}, add_renewal(table, renewal, rule(), nft::arp_saddr_ip, nft::arp_daddr_ip));
  add_gate(table, rule(), nft::arp_saddr_ip);
  table.chain("output", {NF_ARP_OUT, early}, {rule().is_in(nft::arp_saddr_ip, gated_sets[0]).jump("saddr4")});
}

void add_sets(nft::table_writer table) {
  table.create();
  for (const auto& names : {gated_sets, closed_sets}) {
    table.set(names[0], nft::key_type::ipv4_addr);
    table.set(names[1], nft::key_type::ipv6_addr);
  }
  for (const auto* name : timer_sets) table.set(name, nft::key_type::mark, NFT_SET_TIMEOUT);
  for (const auto* name : {active_sets[0], active_sets[1], boot_set, original_set})
    table.set(name, nft::key_type::mark);
  for (const auto* name : started_sets) table.set(name, nft::key_type::ipv4_addr, NFT_SET_TIMEOUT | NFT_SET_EVAL);
  table.set(renewed_set, nft::key_type::mark, NFT_SET_TIMEOUT | NFT_SET_EVAL);
}

} // namespace

std::chrono::milliseconds renewal_rules::window(std::size_t set) const {
  return std::max(length / (64 >> set), 2 * nft::longest_tick);
}

netlink::request sets(const std::string& table) {
  return nft::transaction([&](netlink::request& batch) {
    add_sets({batch, NFPROTO_INET, table});
    add_sets({batch, NFPROTO_ARP, table});
  });
}

netlink::request rules(const std::string& table, const renewal_rules& renewal) {
  return nft::transaction([&](netlink::request& batch) {
    ip_rules({batch, NFPROTO_INET, table}, renewal);
    arp_rules({batch, NFPROTO_ARP, table}, renewal);
  });
}

} // namespace troupe::agents::address::gate_rules
