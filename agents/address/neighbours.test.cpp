// host::ask(), against the real kernel.
#include "agents/address/frames.hpp"
#include "agents/address/interfaces.hpp"
#include "agents/address/test_network.hpp"

#include <atomic>
#include <net/ethernet.h>
#include <net/if_arp.h>
#include <netinet/icmp6.h>
#include <netinet/if_ether.h>
#include <netpacket/packet.h>

namespace troupe::agents::address::testing {

const std::string client_mac = "02:00:00:00:00:0a", other_mac = "02:00:00:00:00:0b";

neighbour_answers answers_to(const network& net, const std::vector<neighbour_question>& questions) {
  auto found = network::wait_for<neighbour_answers>([&](auto done) { net.subject->ask(questions, 200ms, done); });
  network::require(found);
  return *found;
}

std::string answer_to(const network& net, const std::string& ip, const std::string& mac = {}) {
  return answers_to(net, {{"eth0", ip, mac}}).at(0);
}

bool set_up_neighbours(network& net) {
  if (!net.set_up()) return false;
  net.client.run("ip link set eth0 address " + client_mac);
  return true;
}

struct arp_frame {
  ether_header ethernet;
  ether_arp arp;
};

// Shows each ARP request on the client's interface to `handle`, also those for other MAC addresses. If that returns
// true, the request is answered from other_mac. `handle` may change the reply.
class arp_device {
public:
  using handler = std::function<bool(const arp_frame& request, arp_frame& reply)>;

  arp_device(const network& net, const handler& handle)
    : socket_(net.client.socket(AF_PACKET, SOCK_RAW, htons(ETH_P_ARP)))
    , thread_([this, handle](const std::stop_token& stop) {
      while (!stop.stop_requested())
        if (is_readable(socket_, 10ms)) answer(handle);
    }) {}

private:
  void answer(const handler& handle) const {
    arp_frame request{};
    sockaddr_ll from{};
    socklen_t length = sizeof from;
    ::recvfrom(socket_.get(), &request, sizeof request, 0, reinterpret_cast<sockaddr*>(&from), &length);
    if (ntohs(request.arp.arp_op) != ARPOP_REQUEST) return;
    const std::array<std::uint8_t, ETH_ALEN> mac{2, 0, 0, 0, 0, 0xb};
    auto reply = request;
    reply.arp.arp_op = htons(ARPOP_REPLY);
    for (auto* field : {reply.ethernet.ether_shost, reply.arp.arp_sha}) std::ranges::copy(mac, field);
    for (auto* field : {reply.ethernet.ether_dhost, reply.arp.arp_tha}) std::ranges::copy(request.arp.arp_sha, field);
    std::ranges::copy(request.arp.arp_tpa, reply.arp.arp_spa);
    std::ranges::copy(request.arp.arp_spa, reply.arp.arp_tpa);
    if (handle(request, reply))
      ::sendto(socket_.get(), &reply, sizeof reply, 0, reinterpret_cast<sockaddr*>(&from), sizeof from);
  }

  descriptor socket_;
  std::jthread thread_;
};

TEST_CASE("neighbours: another machine answers with its MAC address, also for an address that this one has") {
  const auto& mac = client_mac;
  for (const auto& f : {ipv4, ipv6}) {
    CAPTURE(f.vip);
    network net;
    if (!set_up_neighbours(net)) return;
    net.serve(f, 60s);
    const std::vector<neighbour_question> questions{
        {"eth0", f.client, mac}, {"eth0", f.vip}, {"eth1", f.client, mac}, {"eth7", f.client}, {"lo", f.holder}};
    CHECK(answers_to(net, questions) == neighbour_answers{mac, "", "", "", ""});
    net.client.run(fmt::format("ip addr add {} dev eth0 {}", f.vip, f.address().is_v6() ? "nodad" : ""));
    CHECK(eventually([&] { return answers_to(net, questions) == neighbour_answers{mac, mac, "", "", ""}; }));
  }
}

TEST_CASE("neighbours: an interface without an address can ask, and this machine's other interface does not count") {
  network net;
  if (!set_up_neighbours(net)) return;
  net.holder.run("ip link add v0 type veth peer v1 address " + other_mac +
                 "; ip link set v0 up; ip link set v1 up; ip -4 addr flush dev eth0");
  CHECK(answer_to(net, ipv4.client) == client_mac);
  CHECK(answer_to(net, ipv4.client, client_mac) == client_mac);
  CHECK(eventually([&] { return answers_to(net, {{"v0", "10.1.0.1", other_mac}}).at(0) == other_mac; }));
  CHECK(answers_to(net, {{"v0", "10.1.0.1"}}).at(0) == "");
}

TEST_CASE("neighbours: a reply from another interface of a peer does not count") {
  for (const auto& f : {ipv4, ipv6}) {
    CAPTURE(f.client);
    network net;
    if (!set_up_neighbours(net)) return;
    CHECK(answer_to(net, f.client, client_mac) == client_mac);
    // The peer's port is other_mac, and is cut. Linux on this machine asks too, and the second interface answers.
    auto answer = std::async(std::launch::async, [&] { return answer_to(net, f.client, other_mac); });
    net.holder.run("ip neigh flush dev eth0");
    CHECK(delivers(net.holder.bound(SOCK_DGRAM, f.holder), f.client, net.client.bound(SOCK_DGRAM, f.client), patience));
    CHECK(answer.get() == "");
    for (const auto* invalid : {"x", "02:00"}) CHECK(answer_to(net, f.client, invalid) == "");
  }
}

TEST_CASE("neighbours: a switch cannot answer for a peer, but another port of the peer's bond can") {
  network net;
  if (!set_up_neighbours(net)) return;
  net.client.run("ip link set eth0 arp off");
  const auto answer_with = [&](const arp_device::handler& handle) {
    const arp_device device(net, handle);
    return answer_to(net, ipv4.client, client_mac);
  };
  CHECK(answer_with([](const arp_frame&, arp_frame&) { return true; }) == "");
  CHECK(answer_with([](const arp_frame&, arp_frame& reply) { return reply.arp.arp_sha[5] = 0xa, true; }) == "");
  std::atomic<int> requests = 0;
  const auto bond = [&](const arp_frame& request, arp_frame&) {
    return ++requests, request.ethernet.ether_dhost[5] == 0xa;
  };
  CHECK(answer_with(bond) == client_mac);
  requests = 0;
  CHECK(answer_with(bond) == client_mac);
  CHECK(requests == 1);
}

TEST_CASE("neighbours: a peer outside this machine's network gets a probe only if other requests would be filtered") {
  network net;
  if (!set_up_neighbours(net)) return;
  std::atomic<int> probes = 0;
  const arp_device counter(net, [&](const arp_frame& request, arp_frame&) {
    return probes += netlink::value_of<std::uint32_t>(request.arp.arp_spa) == 0 ? 1 : 0, false;
  });
  const auto on_both = [&](const std::string& command) {
    net.holder.run("own=10.0.0.1 peer=10.0.0.2; cd /proc/sys/net/ipv4/conf; " + command);
    net.client.run("own=10.0.0.2 peer=10.0.0.1; cd /proc/sys/net/ipv4/conf; " + command);
  };
  on_both("ip -4 addr flush dev eth0; ip addr add $own/32 dev eth0; echo 0 | tee all/rp_filter eth0/rp_filter");
  for (const auto* change : {"true", "echo 1 >eth0/rp_filter; ip route add $peer dev eth0"}) {
    on_both(change);
    CHECK(answer_to(net, ipv4.client, client_mac) == client_mac);
    CHECK(probes == 0);
  }
  for (const auto* change : {"echo 2 >all/arp_ignore", "echo 0 >all/arp_ignore; ip route del $peer"}) {
    on_both(change);
    CHECK(answer_to(net, ipv4.client, client_mac) == client_mac);
  }
}

TEST_CASE("neighbours: a router with proxy ARP has only its own addresses") {
  network net;
  if (!set_up_neighbours(net)) return;
  net.client.run("cd /proc/sys/net/ipv4; echo 1 | tee ip_forward conf/eth0/proxy_arp_pvlan; "
                 "echo 0 >neigh/eth0/proxy_delay");
  for (int n = 0; n < 2; ++n) { // the second time, the proxy is known
    CHECK(answer_to(net, ipv4.vip) == "");
    CHECK(answer_to(net, ipv4.client) == client_mac);
  }
  CHECK(answers_to(net, {{"eth0", "10.0.0.85"}, {"eth0", "10.0.0.170"}}) == neighbour_answers{"", ""});
}

TEST_CASE("neighbours: a proxy that answers every request hides no machine that has the address") {
  for (const auto* own : {"10.0.0.1/24", "10.0.0.201/29", "10.0.0.1/32"}) {
    CAPTURE(own);
    network net;
    if (!set_up_neighbours(net)) return;
    net.holder.run(fmt::format("ip -4 addr flush dev eth0; ip addr add {} dev eth0", own));
    const arp_device proxy(net, [](const arp_frame&, arp_frame&) { return true; });
    CHECK(answer_to(net, "10.0.0.203") == "");
    net.client.run("ip addr add 10.0.0.203/24 dev eth0");
    CHECK(answer_to(net, "10.0.0.203") == client_mac);
  }
}

TEST_CASE("neighbours: an IPv6 proxy has an address unless it answers for the whole network") {
  network net;
  if (!set_up_neighbours(net)) return;
  net.client.run("cd /proc/sys/net/ipv6; echo 1 | tee conf/all/forwarding conf/eth0/proxy_ndp; "
                 "echo 0 >neigh/eth0/proxy_delay; ip neigh add proxy fd00::200 dev eth0");
  CHECK(answer_to(net, ipv6.vip) == client_mac);
  net.client.run("printf 'neigh add proxy fd00::2%02x dev eth0\\n' $(seq 255) | ip -batch -");
  CHECK(answer_to(net, ipv6.vip) == "");
  net.client.run("ip addr add fd00::200/64 dev eth0 nodad");
  CHECK(eventually([&] { return answer_to(net, ipv6.vip) == client_mac; }));
}

TEST_CASE("neighbours: an advertisement counts only if it is valid by RFC 4861") {
  network net;
  if (!set_up_neighbours(net)) return;
  struct advertisement {
    int hop_limit = 255;
    std::uint8_t code = 0, flags = 0x20; // override
    std::string to = ipv6.holder, target = ipv6.vip;
    frames::octets options{ND_OPT_TARGET_LINKADDR, 1, 2, 0, 0, 0, 0, 0xb};
  };
  const auto socket = net.client.socket(AF_INET6, SOCK_RAW, IPPROTO_ICMPV6);
  const auto index = net.client.inside([] { return interfaces().find("eth0").value().value().index; });
  ::setsockopt(socket.get(), IPPROTO_IPV6, IPV6_MULTICAST_IF, &index, sizeof index);
  const auto counts = [&](const advertisement& a) {
    frames::octets packet{ND_NEIGHBOR_ADVERT, a.code, 0, 0, a.flags, 0, 0, 0};
    frames::append(packet, ip_address::parse(a.target)->raw());
    frames::append(packet, a.options);
    for (const int option : {IPV6_UNICAST_HOPS, IPV6_MULTICAST_HOPS})
      ::setsockopt(socket.get(), IPPROTO_IPV6, option, &a.hop_limit, sizeof a.hop_limit);
    const endpoint to(a.to, 0);
    auto answer = std::async(std::launch::async, [&] { return answer_to(net, a.target); });
    while (answer.wait_for(10ms) == std::future_status::timeout)
      REQUIRE(::sendto(socket.get(), packet.data(), packet.size(), 0, to.get(), sizeof to.storage) > 0);
    return !answer.get().empty();
  };
  CHECK(counts({.flags = 0x60})); // solicited
  CHECK(counts({.to = "ff02::1"}));
  CHECK_FALSE(counts({.hop_limit = 254}));
  CHECK_FALSE(counts({.code = 1}));
  CHECK_FALSE(counts({.flags = 0x60, .to = "ff02::1"}));
  CHECK_FALSE(counts({.target = "ff02::5"}));
  CHECK_FALSE(counts({.options = {ND_OPT_TARGET_LINKADDR, 1, 2, 0, 0, 0, 0, 0xb, 99, 0, 0, 0, 0, 0, 0, 0}}));
  CHECK_FALSE(counts({.options = {ND_OPT_TARGET_LINKADDR, 2, 2, 0, 0, 0, 0, 0xb, 0, 0, 0, 0, 0, 0, 0, 0}}));
}

} // namespace troupe::agents::address::testing
