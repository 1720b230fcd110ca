#include "agents/address/packet_timer.hpp"

#include "agents/address/nft_rule.hpp"
#include "transport/loop/event_loop.hpp"

#include <net/ethernet.h>
#include <net/if_arp.h>
#include <netinet/in.h>
#include <unistd.h>

// This depends on glibc's headers above.
#include <linux/ip.h>

namespace troupe::agents::address {

namespace packet_timer_detail {

// Below this, the windows would take too much of the lease.
constexpr std::chrono::milliseconds shortest_length{160};

// In 127.0.0.0/8, so that Linux forwards nothing if the rules are missing.
ip_address loopback_address(std::uint32_t number) {
  return ip_address::from(netlink::bytes_of(htonl(127U << 24 | (number & 0xff'ffff))));
}

frames::octets ip_packet(const ip_address& source, const ip_address& destination) {
  iphdr header{};
  header.version = 4;
  header.ihl = sizeof header / 4;
  header.tot_len = htons(sizeof header);
  header.ttl = 1;
  header.protocol = gate_rules::renewal_protocol;
  header.saddr = netlink::value_of<std::uint32_t>(source.raw());
  header.daddr = netlink::value_of<std::uint32_t>(destination.raw());
  std::uint32_t sum = 0;
  for (const auto word : netlink::value_of<std::array<std::uint16_t, sizeof header / 2>>(netlink::bytes_of(header)))
    sum += word;
  while (sum > 0xffff) sum = (sum & 0xffff) + (sum >> 16);
  header.check = static_cast<std::uint16_t>(~sum);
  const auto raw = netlink::bytes_of(header);
  return {raw.begin(), raw.end()};
}

} // namespace packet_timer_detail

const gate_rules::renewal_rules& packet_timer::new_rules(duration length) {
  using namespace packet_timer_detail;
  // It need not be secret. It differs from that of earlier rules, and from that of another daemon.
  const auto number = static_cast<std::uint32_t>(loop::event_loop::now().time_since_epoch().count() + ::getpid()) * 2;
  length_ = length;
  rules_ = {length < shortest_length ? std::chrono::milliseconds{}
                                     : std::chrono::floor<std::chrono::milliseconds>(length),
            loopback_address(number), loopback_address(number + 1)};
  return rules_;
}

bool packet_timer::has_rules_for(duration length) const {
  return length == length_;
}

void packet_timer::send(const ip_address& step) {
  using namespace packet_timer_detail;
  static const link loopback{.index = nft::loopback_index,
                             .name = "lo",
                             .hardware_type = ARPHRD_ETHER,
                             .hardware_address = frames::octets(ETH_ALEN)};
  if (!socket_) socket_ = frames::open_socket();
  const auto round = loopback_address(round_);
  frames::send(socket_, loopback, loopback.hardware_address, ETH_P_IP, ip_packet(step, round));
  frames::send(socket_, loopback, loopback.hardware_address, ETH_P_ARP,
               frames::arp(loopback, ARPOP_REQUEST, step, round));
}

// Linux may handle a packet after the call that sent it. Without the confirmation, the windows could begin after the
// voters were asked.
bool packet_timer::start(gate_tables& tables, duration length) {
  if (!has_rules_for(length) || rules_.length == std::chrono::milliseconds{}) return false;
  ++round_;
  send(rules_.start);
  const auto round = packet_timer_detail::loopback_address(round_);
  return tables.least_remaining(gate_rules::started_sets.back(), round.raw()) > std::chrono::milliseconds{};
}

// A grant loses at most half of its window, or the whole shortest one.
bool packet_timer::grant(gate_tables& tables, instant end) {
  const auto longest_window = rules_.window(gate_rules::started_sets.size() - 1);
  const auto before = loop::event_loop::now();
  if (before >= end - length_ + longest_window) return false;
  send(rules_.grant);
  const auto earliest_end = end - longest_window / 2 - 2 * nft::longest_tick;
  for (std::uint32_t window = 0; window < gate_rules::started_sets.size(); ++window)
    if (before + tables.least_remaining(gate_rules::renewed_set, netlink::bytes_of(window)) >= earliest_end)
      return true;
  return false;
}

} // namespace troupe::agents::address
