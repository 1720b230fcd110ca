#include "agents/address/frames.hpp"

#include <net/ethernet.h>
#include <net/if_arp.h>
#include <netinet/icmp6.h>
#include <netinet/in.h>
#include <netpacket/packet.h>
#include <sys/socket.h>

namespace troupe::agents::address::frames {

descriptor open_socket(std::uint16_t protocol) {
  return descriptor(::socket(AF_PACKET, SOCK_DGRAM | SOCK_CLOEXEC | SOCK_NONBLOCK, htons(protocol)));
}

octets arp(const link& on, std::uint16_t operation, const ip_address& sender, const ip_address& target,
           bytes target_hardware) {
  const auto length = static_cast<std::uint8_t>(on.hardware_address.size());
  const octets unknown(length);
  octets packet;
  append(packet, netlink::bytes_of(arphdr{htons(on.hardware_type), htons(ETH_P_IP), length, 4, htons(operation)}));
  append(packet, on.hardware_address);
  append(packet, sender.raw());
  append(packet, target_hardware.empty() ? bytes(unknown) : target_hardware);
  append(packet, target.raw());
  return packet;
}

// The length counts units of 8 octets. InfiniBand has its padding before the address (RFC 4391, 9.3).
octets link_layer_option(const link& on, std::uint8_t type) {
  const auto units = (on.hardware_address.size() + sizeof(nd_opt_hdr) + 7) / 8;
  octets option{type, static_cast<std::uint8_t>(units)};
  if (on.hardware_type == ARPHRD_INFINIBAND) option.resize(option.size() + 2);
  append(option, on.hardware_address);
  option.resize(units * 8);
  return option;
}

void send(const descriptor& socket, const link& on, bytes to_hardware, std::uint16_t protocol, bytes packet) {
  if (to_hardware.size() > max_hardware_address || to_hardware.size() != on.hardware_address.size()) return;
  sockaddr_ll to{};
  to.sll_family = AF_PACKET;
  to.sll_protocol = htons(protocol);
  to.sll_ifindex = static_cast<int>(on.index);
  to.sll_halen = static_cast<std::uint8_t>(to_hardware.size());
  // An InfiniBand address is longer than sll_addr.
  alignas(sockaddr_ll) std::array<std::uint8_t, sizeof to + max_hardware_address> name{};
  std::memcpy(name.data(), &to, sizeof to);
  std::ranges::copy(to_hardware, name.begin() + offsetof(sockaddr_ll, sll_addr));
  ::sendto(socket.get(), packet.data(), packet.size(), 0, reinterpret_cast<sockaddr*>(name.data()), name.size());
}

} // namespace troupe::agents::address::frames
