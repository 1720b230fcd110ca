#include "agents/address/neighbours.hpp"

#include "transport/loop/event_loop.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <charconv>
#include <fstream>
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
constexpr std::size_t longest_packet = 1500; // that is of interest
constexpr std::chrono::seconds memory_lifetime{60};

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
  const int hops = neighbour_hop_limit, on = 1, off = 0;
  ::setsockopt(socket.get(), IPPROTO_ICMPV6, ICMP6_FILTER, &filter, sizeof filter);
  ::setsockopt(socket.get(), IPPROTO_IPV6, IPV6_MULTICAST_HOPS, &hops, sizeof hops);
  ::setsockopt(socket.get(), IPPROTO_IPV6, IPV6_MULTICAST_LOOP, &off, sizeof off);
  ::setsockopt(socket.get(), IPPROTO_IPV6, IPV6_RECVPKTINFO, &on, sizeof on);
  ::setsockopt(socket.get(), IPPROTO_IPV6, IPV6_RECVHOPLIMIT, &on, sizeof on);
}

// Empty if the text is invalid.
frames::octets mac_of(std::string_view text) {
  frames::octets out;
  for (std::size_t at = 0; at < text.size(); at += 3) {
    const auto digits = text.substr(at, 2);
    if (std::from_chars(digits.data(), digits.data() + digits.size(), out.emplace_back(), 16).ec != std::errc{})
      return {};
  }
  return out;
}

// With arp_ignore = 2, Linux answers only senders in the network of the target.
bool ignores_other_networks(const link& on) {
  const auto setting = [](const std::string& interface) {
    int value = 0;
    std::ifstream("/proc/sys/net/ipv4/conf/" + interface + "/arp_ignore") >> value;
    return value;
  };
  return std::max(setting("all"), setting(on.name)) == 2;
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

// The sender is never a virtual IP, because receivers learn from it.
//
// A request from 0.0.0.0 is a probe. It passes every reverse path filter, but a machine that is about to take the
// target address gives it up (RFC 5227, 2.1.1). That is right for a virtual IP, and wrong for a peer's own address. A
// peer therefore gets a probe only if this interface would not answer the peer's own requests. One of two nodes can
// then always ask the other, whatever their filters are.
ip_address neighbours::sender_for(const link& on, const ip_address& ip, bool is_peer, const assigned_addresses& all) {
  const auto can_send = [&](const assigned_address& one) {
    return one.link_index == on.index && !one.ip.is_v6 && one.ip != ip && !one.is_virtual();
  };
  auto own = std::ranges::find_if(all, [&](const auto& one) { return can_send(one) && one.network_contains(ip); });
  if (own == all.end() && is_peer && !neighbour_detail::ignores_other_networks(on))
    own = std::ranges::find_if(all, can_send);
  return own != all.end() && (!is_peer || interfaces_.accepts(on, ip, own->ip)) ? own->ip : ip_address{};
}

void neighbours::solicit(const link& on, const ip_address& ip) {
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

void neighbours::send(const open_question& question, const neighbour_request& request) {
  const auto& on = question.on;
  if (request.target.is_v6) return solicit(on, request.target);
  frames::send(arp_, on, request.to.empty() ? on.broadcast : request.to, ETH_P_ARP,
               frames::arp(on, ARPOP_REQUEST, request.is_probe ? ip_address{} : question.sender, request.target));
}

result<neighbours::open_question> neighbours::prepare(const neighbour_question& question,
                                                      const assigned_addresses& all) {
  const auto ip = ip_address::parse(question.ip);
  const auto on = interfaces_.find(question.interface);
  if (!on) return std::unexpected(on.error());
  if (!ip || !*on || !(*on)->has_neighbours) return open_question{};
  if (auto opened = open(ip->is_v6); !opened) return std::unexpected(opened.error());
  open_question out{.on = **on, .is_for_peer = !question.mac.empty()};
  if (!ip->is_v6) out.sender = sender_for(out.on, *ip, out.is_for_peer, all);
  if (!out.is_for_peer)
    out.state = std::make_unique<owner_inquiry>(*ip, control_addresses(*ip, all));
  else if (auto mac = neighbour_detail::mac_of(question.mac); !mac.empty())
    out.state = std::make_unique<peer_inquiry>(*ip, std::move(mac));
  return out;
}

// Returns false if all answers are final.
bool neighbours::begin_step(round& of) {
  const auto now = loop::event_loop::now();
  if (now >= memory_ends_) {
    memory_.clear();
    memory_ends_ = now + neighbour_detail::memory_lifetime;
  }
  bool has_sent = false;
  for (auto& question : of.questions) {
    if (!question.state) continue;
    for (const auto& request : question.state->next_step(memory_[question.on.index])) {
      send(question, request);
      has_sent = true;
    }
  }
  of.step_ends = loop::event_loop::now() + of.wait;
  return has_sent;
}

void neighbours::ask(const std::vector<neighbour_question>& questions, duration wait, callback on_answers) {
  if (rounds_.size() >= max_neighbour_rounds || questions.size() > max_neighbour_questions)
    return on_answers(failure("too many questions to the neighbours are open"));
  read_replies(); // they are older than this round
  const auto all = interfaces_.addresses();
  if (!all) return on_answers(std::unexpected(all.error()));
  std::vector<open_question> prepared;
  for (const auto& question : questions) {
    auto one = prepare(question, *all);
    if (!one) return on_answers(std::unexpected(one.error()));
    prepared.push_back(std::move(*one));
  }
  rounds_.push_back({std::move(prepared), wait, std::move(on_answers)});
  begin_step(rounds_.back());
}

// Linux answers for an address on every interface, so a second interface in the same network can answer.
bool neighbours::is_own(const frames::octets& mac) {
  if (!own_links_) own_links_ = interfaces_.links().value_or(std::vector<link>{});
  return std::ranges::count(*own_links_, mac, &link::hardware_address) > 0;
}

void neighbours::take(std::uint32_t link_index, const neighbour_reply& reply) {
  for (auto& each : rounds_)
    for (auto& question : each.questions)
      if (question.state && question.on.index == link_index &&
          reply.mac.size() == question.on.hardware_address.size() && (question.is_for_peer || !is_own(reply.mac)))
        question.state->take(reply);
}

bool neighbours::read_arp_reply() {
  std::array<std::uint8_t, neighbour_detail::longest_packet> packet{};
  sockaddr_storage name{};
  socklen_t length = sizeof name;
  const auto size =
      ::recvfrom(arp_.get(), packet.data(), packet.size(), 0, reinterpret_cast<sockaddr*>(&name), &length);
  if (size < 0) return false;
  const auto from = netlink::value_of<sockaddr_ll>(netlink::bytes_of(name));
  const auto reply = arp_reply_in(bytes(packet).first(static_cast<std::size_t>(size)),
                                  bytes(from.sll_addr).first(from.sll_halen == ETH_ALEN ? ETH_ALEN : 0));
  if (reply && from.sll_pkttype != PACKET_OTHERHOST) take(static_cast<std::uint32_t>(from.sll_ifindex), *reply);
  return true;
}

bool neighbours::read_advertisement() {
  std::array<std::uint8_t, neighbour_detail::longest_packet> packet{};
  alignas(cmsghdr) std::array<std::uint8_t, CMSG_SPACE(sizeof(in6_pktinfo)) + CMSG_SPACE(sizeof(int))> control{};
  iovec data{packet.data(), packet.size()};
  msghdr message{};
  message.msg_iov = &data;
  message.msg_iovlen = 1;
  message.msg_control = control.data();
  message.msg_controllen = control.size();
  const auto size = ::recvmsg(icmp6_.get(), &message, 0);
  if (size < 0) return false;
  in6_pktinfo arrival{};
  int hop_limit = 0;
  for (auto* option = CMSG_FIRSTHDR(&message); option != nullptr; option = CMSG_NXTHDR(&message, option)) {
    if (option->cmsg_type == IPV6_PKTINFO) std::memcpy(&arrival, CMSG_DATA(option), sizeof arrival);
    if (option->cmsg_type == IPV6_HOPLIMIT) std::memcpy(&hop_limit, CMSG_DATA(option), sizeof hop_limit);
  }
  const auto reply = advertisement_in(bytes(packet).first(static_cast<std::size_t>(size)),
                                      ip_address::from(netlink::bytes_of(arrival.ipi6_addr)), hop_limit);
  if (reply && (message.msg_flags & MSG_TRUNC) == 0) take(arrival.ipi6_ifindex, *reply);
  return true;
}

void neighbours::read_replies() {
  using neighbour_detail::max_packets_per_read;
  for (int n = 0; arp_ && n < max_packets_per_read && read_arp_reply();) ++n;
  for (int n = 0; icmp6_ && n < max_packets_per_read && read_advertisement();) ++n;
  own_links_.reset();
}

void neighbours::advance() {
  const auto now = loop::event_loop::now();
  if (now < next_deadline().value_or(instant::max())) return;
  read_replies();
  for (auto each = rounds_.begin(); each != rounds_.end();) {
    if (now < each->step_ends || begin_step(*each)) {
      ++each;
      continue;
    }
    neighbour_answers answers;
    for (const auto& question : each->questions)
      answers.push_back(question.state ? mac_text(question.state->answer()) : std::string{});
    each->on_answers(std::move(answers));
    each = rounds_.erase(each);
  }
}

void neighbours::end_all_rounds() {
  for (const auto& each : std::exchange(rounds_, {})) each.on_answers(failure("the daemon is stopping"));
}

std::optional<instant> neighbours::next_deadline() const {
  if (rounds_.empty()) return std::nullopt;
  return std::ranges::min_element(rounds_, {}, &round::step_ends)->step_ends;
}

} // namespace troupe::agents::address
