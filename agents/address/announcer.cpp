#include "agents/address/announcer.hpp"

#include "agents/address/frames.hpp"

#include <fstream>
#include <net/ethernet.h>
#include <net/if_arp.h>
#include <netinet/icmp6.h>
#include <netinet/in.h>
#include <sys/socket.h>

namespace troupe::agents::address {

namespace {

// A neighbour removes its routes through a router that advertises without the router flag (RFC 4861, 7.2.5).
bool is_ipv6_router(const link& on) {
  int forwarding = 0;
  std::ifstream("/proc/sys/net/ipv6/conf/" + on.name + "/forwarding") >> forwarding;
  return forwarding != 0;
}

} // namespace

result<void> announcer::prepare(const ip_address& ip) {
  auto& socket = ip.is_v6 ? icmp6_ : arp_;
  if (socket) return {};
  socket = ip.is_v6 ? descriptor(::socket(AF_INET6, SOCK_RAW | SOCK_CLOEXEC | SOCK_NONBLOCK, IPPROTO_ICMPV6))
                    : frames::open_socket();
  if (!socket) {
    const int why = errno;
    return netlink::cannot("open a socket to announce " + ip.text(), why);
  }
  if (!ip.is_v6) return {};
  icmp6_filter nothing{};
  ICMP6_FILTER_SETBLOCKALL(&nothing);
  const int hops = 255, off = 0; // receivers refuse any other hop limit
  ::setsockopt(socket.get(), IPPROTO_ICMPV6, ICMP6_FILTER, &nothing, sizeof nothing);
  ::setsockopt(socket.get(), IPPROTO_IPV6, IPV6_MULTICAST_HOPS, &hops, sizeof hops);
  ::setsockopt(socket.get(), IPPROTO_IPV6, IPV6_MULTICAST_LOOP, &off, sizeof off);
  return {};
}

void announcer::announce(const link& on, const ip_address& ip) {
  if (!on.has_neighbours || !prepare(ip)) return;
  if (ip.is_v6) return send_advertisement(on, ip);
  // Some devices learn only from one of the two forms.
  send_arp(on, ip, ARPOP_REQUEST);
  send_arp(on, ip, ARPOP_REPLY);
}

void announcer::send_arp(const link& on, const ip_address& ip, std::uint16_t operation) {
  // A reply is gratuitous only if both hardware addresses are equal (RFC 5944, 4.6).
  const auto target = operation == ARPOP_REPLY ? bytes(on.hardware_address) : bytes{};
  frames::send(arp_, on, on.broadcast, ETH_P_ARP, frames::arp(on, operation, ip, ip, target));
}

void announcer::send_advertisement(const link& on, const ip_address& ip) {
  nd_neighbor_advert header{}; // Linux computes the checksum
  header.nd_na_type = ND_NEIGHBOR_ADVERT;
  header.nd_na_flags_reserved = ND_NA_FLAG_OVERRIDE | (is_ipv6_router(on) ? ND_NA_FLAG_ROUTER : 0);
  header.nd_na_target = netlink::value_of<in6_addr>(ip.raw());
  frames::octets packet;
  frames::append(packet, netlink::bytes_of(header));
  frames::append(packet, frames::link_layer_option(on, ND_OPT_TARGET_LINKADDR));

  sockaddr_in6 all_nodes{};
  all_nodes.sin6_family = AF_INET6;
  all_nodes.sin6_addr.s6_addr[0] = 0xff;
  all_nodes.sin6_addr.s6_addr[1] = 0x02;
  all_nodes.sin6_addr.s6_addr[15] = 0x01;
  all_nodes.sin6_scope_id = on.index;
  // With the address as its source, the packet has to pass the gate.
  const in6_pktinfo source{header.nd_na_target, on.index};
  alignas(cmsghdr) std::array<std::uint8_t, CMSG_SPACE(sizeof source)> control{};
  iovec data{packet.data(), packet.size()};
  msghdr message{};
  message.msg_name = &all_nodes;
  message.msg_namelen = sizeof all_nodes;
  message.msg_iov = &data;
  message.msg_iovlen = 1;
  message.msg_control = control.data();
  message.msg_controllen = control.size();
  auto* option = CMSG_FIRSTHDR(&message);
  option->cmsg_level = IPPROTO_IPV6;
  option->cmsg_type = IPV6_PKTINFO;
  option->cmsg_len = CMSG_LEN(sizeof source);
  std::memcpy(CMSG_DATA(option), &source, sizeof source);
  ::sendmsg(icmp6_.get(), &message, 0);
}

} // namespace troupe::agents::address
