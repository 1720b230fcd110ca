#include "agents/address/neighbour_reply.hpp"

#include <net/ethernet.h>
#include <net/if_arp.h>
#include <netinet/icmp6.h>
#include <netinet/in.h>

namespace troupe::agents::address {

namespace reply_detail {

bool is_multicast_v6(const ip_address& ip) {
  return ip.octets[0] == 0xff;
}

// Empty if the options have no hardware address of the target, or if one of them has an invalid length.
bytes target_hardware_address(bytes options) {
  constexpr std::size_t unit = 8, infiniband_length = 24;
  bytes found;
  while (!options.empty()) {
    if (options.size() < unit || options[1] == 0 || options[1] * unit > options.size()) return {};
    const auto option = options.first(options[1] * unit);
    if (option[0] == ND_OPT_TARGET_LINKADDR && found.empty())
      found = option.subspan(option.size() == infiniband_length ? 4 : 2);
    options = options.subspan(option.size());
  }
  return found;
}

} // namespace reply_detail

std::optional<neighbour_reply> arp_reply_in(bytes packet, bytes frame_source) {
  const auto header = netlink::value_of<arphdr>(packet);
  const std::size_t length = header.ar_hln;
  if (ntohs(header.ar_op) != ARPOP_REPLY || ntohs(header.ar_pro) != ETH_P_IP || header.ar_pln != 4 || length == 0 ||
      packet.size() < sizeof header + 2 * (length + 4))
    return std::nullopt;
  const auto fields = packet.subspan(sizeof header);
  const auto mac = fields.first(length);
  const auto sender = frame_source.size() == length ? frame_source : mac;
  const auto ip = ip_address::from(fields.subspan(length, 4));
  const auto asker = ip_address::from(fields.subspan(2 * length + 4, 4));
  // Linux answers a probe to 0.0.0.0. Other systems answer it with an announcement.
  return neighbour_reply{
      ip, {mac.begin(), mac.end()}, {sender.begin(), sender.end()}, asker == ip_address{} || asker == ip};
}

std::optional<neighbour_reply> advertisement_in(bytes packet, const ip_address& destination, int hop_limit) {
  using namespace reply_detail;
  const auto header = netlink::value_of<nd_neighbor_advert>(packet);
  const auto target = ip_address::from(netlink::bytes_of(header.nd_na_target));
  const bool is_solicited = (header.nd_na_flags_reserved & ND_NA_FLAG_SOLICITED) != 0;
  if (packet.size() < sizeof header || header.nd_na_type != ND_NEIGHBOR_ADVERT || header.nd_na_code != 0 ||
      hop_limit != neighbour_hop_limit || is_multicast_v6(target) || (is_solicited && is_multicast_v6(destination)))
    return std::nullopt;
  const auto found = target_hardware_address(packet.subspan(sizeof header));
  if (found.empty()) return std::nullopt;
  const frames::octets mac(found.begin(), found.end());
  return neighbour_reply{target, mac, mac, (header.nd_na_flags_reserved & ND_NA_FLAG_OVERRIDE) != 0};
}

} // namespace troupe::agents::address
