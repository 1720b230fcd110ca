#include "agents/address/neighbours.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <net/ethernet.h>
#include <net/if_arp.h>
#include <netinet/icmp6.h>
#include <netinet/in.h>
#include <netpacket/packet.h>
#include <sys/socket.h>

// This depends on glibc's headers above.
#include <linux/filter.h>

namespace troupe::agents::address {

namespace neighbour_detail {

constexpr int max_packets_per_read = 1024;
constexpr std::size_t longest_packet = 256; // that is of interest

// Requests are broadcast, and would fill the socket on a large network.
void accept_only_replies(const descriptor& socket) {
  std::array<sock_filter, 4> program{{{BPF_LD | BPF_H | BPF_ABS, 0, 0, offsetof(arphdr, ar_op)},
                                      {BPF_JMP | BPF_JEQ | BPF_K, 0, 1, ARPOP_REPLY},
                                      {BPF_RET | BPF_K, 0, 0, longest_packet},
                                      {BPF_RET | BPF_K, 0, 0, 0}}};
  const sock_fprog filter{program.size(), program.data()};
  ::setsockopt(socket.get(), SOL_SOCKET, SO_ATTACH_FILTER, &filter, sizeof filter);
}

void accept_only_advertisements(const descriptor& socket) {
  icmp6_filter filter{};
  ICMP6_FILTER_SETBLOCKALL(&filter);
  ICMP6_FILTER_SETPASS(ND_NEIGHBOR_ADVERT, &filter);
  const int hops = 255, on = 1, off = 0; // receivers refuse any other hop limit
  ::setsockopt(socket.get(), IPPROTO_ICMPV6, ICMP6_FILTER, &filter, sizeof filter);
  ::setsockopt(socket.get(), IPPROTO_IPV6, IPV6_MULTICAST_HOPS, &hops, sizeof hops);
  ::setsockopt(socket.get(), IPPROTO_IPV6, IPV6_MULTICAST_LOOP, &off, sizeof off);
  ::setsockopt(socket.get(), IPPROTO_IPV6, IPV6_RECVPKTINFO, &on, sizeof on);
}

// Empty if the options have no hardware address of the target.
bytes target_hardware_address(bytes options) {
  constexpr std::size_t infiniband_length = 24;
  while (options.size() >= 8 && options[1] != 0 && options[1] * 8U <= options.size()) {
    const auto option = options.first(std::size_t{options[1]} * 8);
    if (option[0] == ND_OPT_TARGET_LINKADDR) return option.subspan(option.size() == infiniband_length ? 4 : 2);
    options = options.subspan(option.size());
  }
  return {};
}

} // namespace neighbour_detail

std::string mac_text(bytes mac) {
  return fmt::format("{:02x}", fmt::join(mac.first(std::min(mac.size(), frames::max_hardware_address)), ":"));
}

result<void> neighbours::open(bool is_v6) {
  auto& socket = is_v6 ? icmp6_ : arp_;
  if (socket) return {};
  socket = is_v6 ? descriptor(::socket(AF_INET6, SOCK_RAW | SOCK_CLOEXEC | SOCK_NONBLOCK, IPPROTO_ICMPV6))
                 : frames::open_socket(ETH_P_ARP);
  const int why = errno;
  if (!socket && why == EAFNOSUPPORT) return {}; // nobody answers
  if (!socket) return netlink::cannot("open a socket to ask the neighbours", why);
  is_v6 ? neighbour_detail::accept_only_advertisements(socket) : neighbour_detail::accept_only_replies(socket);
  return {};
}

// The sender is never a virtual IP, because receivers learn from it. Without an address in the target's network it is
// 0.0.0.0, which passes their reverse path filter (RFC 5227).
void neighbours::request_v4(const link& on, const ip_address& ip, bool is_known, const assigned_addresses& all) {
  const auto own = std::ranges::find_if(all, [&](const assigned_address& one) {
    return one.link_index == on.index && one.ip != ip && !one.is_virtual() && one.network_contains(ip);
  });
  const auto owner = is_known ? owners_.find({on.index, ip}) : owners_.end();
  frames::send(arp_, on, owner != owners_.end() ? owner->second : on.broadcast, ETH_P_ARP,
               frames::arp(on, ARPOP_REQUEST, own != all.end() ? own->ip : ip_address{}, ip));
}

void neighbours::solicit_v6(const link& on, const ip_address& ip) {
  nd_neighbor_solicit header{}; // Linux computes the checksum, and chooses the source
  header.nd_ns_type = ND_NEIGHBOR_SOLICIT;
  header.nd_ns_target = netlink::value_of<in6_addr>(ip.raw());
  frames::octets packet;
  frames::append(packet, netlink::bytes_of(header));
  frames::append(packet, frames::link_layer_option(on, ND_OPT_SOURCE_LINKADDR));

  constexpr std::array<std::uint8_t, 13> solicited_node{0xff, 2, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1, 0xff};
  sockaddr_in6 to{};
  to.sin6_family = AF_INET6;
  to.sin6_addr = header.nd_ns_target;
  std::ranges::copy(solicited_node, to.sin6_addr.s6_addr);
  to.sin6_scope_id = on.index;
  ::sendto(icmp6_.get(), packet.data(), packet.size(), 0, reinterpret_cast<sockaddr*>(&to), sizeof to);
}

result<neighbours::open_question> neighbours::send(const neighbour_question& question, const assigned_addresses& all) {
  const auto ip = ip_address::parse(question.ip);
  const auto on = interfaces_.find(question.interface);
  if (!on) return tl::unexpected(on.error());
  if (!ip || !*on || !(*on)->has_neighbours) return open_question{};
  if (auto opened = open(ip->is_v6); !opened) return tl::unexpected(opened.error());
  ip->is_v6 ? solicit_v6(**on, *ip) : request_v4(**on, *ip, question.is_known, all);
  return open_question{{(*on)->index, *ip}, question.is_known};
}

void neighbours::ask(const std::vector<neighbour_question>& questions, instant until, callback on_answers) {
  if (rounds_.size() >= max_neighbour_rounds || questions.size() > max_neighbour_questions)
    return on_answers(failure("too many questions to the neighbours are open"));
  read_answers(); // they are older than this round
  const auto all = interfaces_.addresses();
  if (!all) return on_answers(tl::unexpected(all.error()));
  std::vector<open_question> sent;
  for (const auto& question : questions) {
    auto one = send(question, *all);
    if (!one) return on_answers(tl::unexpected(one.error()));
    sent.push_back(std::move(*one));
  }
  rounds_.push_back({std::move(sent), until, std::move(on_answers)});
}

// Linux answers for an address on every interface, so a second interface in the same network can answer.
bool neighbours::is_own(bytes mac) {
  const auto all = interfaces_.links();
  return all &&
         std::ranges::any_of(*all, [&](const link& one) { return std::ranges::equal(one.hardware_address, mac); });
}

void neighbours::take(const target& of, bytes mac) {
  for (auto& each : rounds_)
    for (auto& question : each.questions)
      if (question.of == of && question.answer.empty() && (question.is_known || !is_own(mac)))
        question.answer.assign(mac.begin(), mac.end());
}

bool neighbours::read_reply() {
  std::array<std::uint8_t, neighbour_detail::longest_packet> packet{};
  sockaddr_storage name{};
  socklen_t length = sizeof name;
  const auto size =
      ::recvfrom(arp_.get(), packet.data(), packet.size(), 0, reinterpret_cast<sockaddr*>(&name), &length);
  if (size < 0) return false;
  const auto from = netlink::value_of<sockaddr_ll>(netlink::bytes_of(name));
  const auto header = netlink::value_of<arphdr>(packet);
  if (from.sll_pkttype == PACKET_OTHERHOST || ntohs(header.ar_op) != ARPOP_REPLY || header.ar_pln != 4 ||
      static_cast<std::size_t>(size) < sizeof header + header.ar_hln + 4)
    return true;
  const auto sender = bytes(packet).subspan(sizeof header);
  take({static_cast<std::uint32_t>(from.sll_ifindex), ip_address::from(sender.subspan(header.ar_hln, 4))},
       sender.first(header.ar_hln));
  return true;
}

bool neighbours::read_advertisement() {
  std::array<std::uint8_t, neighbour_detail::longest_packet> packet{};
  alignas(cmsghdr) std::array<std::uint8_t, CMSG_SPACE(sizeof(in6_pktinfo))> control{};
  iovec data{packet.data(), packet.size()};
  msghdr message{};
  message.msg_iov = &data;
  message.msg_iovlen = 1;
  message.msg_control = control.data();
  message.msg_controllen = control.size();
  const auto size = ::recvmsg(icmp6_.get(), &message, 0);
  if (size < 0) return false;
  const auto header = netlink::value_of<nd_neighbor_advert>(packet);
  const auto* option = CMSG_FIRSTHDR(&message);
  if (static_cast<std::size_t>(size) < sizeof header || header.nd_na_type != ND_NEIGHBOR_ADVERT || option == nullptr)
    return true;
  const auto arrival = netlink::value_of<in6_pktinfo>({CMSG_DATA(option), sizeof(in6_pktinfo)});
  const auto options = bytes(packet).first(static_cast<std::size_t>(size)).subspan(sizeof header);
  take({arrival.ipi6_ifindex, ip_address::from(netlink::bytes_of(header.nd_na_target))},
       neighbour_detail::target_hardware_address(options));
  return true;
}

void neighbours::read_answers() {
  using neighbour_detail::max_packets_per_read;
  for (int n = 0; arp_ && n < max_packets_per_read && read_reply();) ++n;
  for (int n = 0; icmp6_ && n < max_packets_per_read && read_advertisement();) ++n;
}

void neighbours::end_rounds(instant now) {
  if (now < next_deadline().value_or(instant::max())) return;
  read_answers();
  rounds_.remove_if([&](const round& each) {
    if (now < each.until) return false;
    if (owners_.size() > max_neighbour_questions) owners_.clear();
    neighbour_answers answers;
    for (const auto& question : each.questions) {
      answers.push_back(mac_text(question.answer));
      if (question.is_known && question.answer.empty()) owners_.erase(question.of);
      if (question.is_known && !question.answer.empty()) owners_[question.of] = question.answer;
    }
    each.on_answers(std::move(answers));
    return true;
  });
}

std::optional<instant> neighbours::next_deadline() const {
  if (rounds_.empty()) return std::nullopt;
  return std::ranges::min_element(rounds_, {}, &round::until)->until;
}

} // namespace troupe::agents::address
