// Addresses, lifetimes, announcements and the watch, against the real kernel.
#include "agents/address/test_network.hpp"

#include <atomic>
#include <net/ethernet.h>

namespace troupe::agents::address::testing {

config::virtual_ip vip_of(const std::string& text, const std::string& interface = {}) {
  auto out = *config::parse_virtual_ip(text);
  out.interface = interface;
  return out;
}

bool is_permanent(const network& net, const family& f) {
  return net.holder.prints("ip -oneline addr show to " + f.vip, "valid_lft forever");
}

TEST_CASE("addresses: the interface is chosen by name or by network") {
  network net;
  if (!net.set_up()) return;
  auto found = net.inspect(
      {{vip_of("10.1.0.9/24"), vip_of("10.1.0.9"), vip_of("fd00::9"), vip_of("10.1.9.9/16"), vip_of("10.9.0.9/24"),
        vip_of("10.9.0.9/24", "eth1"), vip_of("10.0.0.9/24", "eth7"), vip_of("10.0.0.1/16", "eth1")},
       {"eth1", "eth7"}});
  CHECK(found.addresses.at(2).mac == "02:00:00:00:00:01");
  CHECK(found.addresses.at(2).own_ip == "10.0.0.1");
  for (auto& each : found.addresses) each.mac = each.own_ip = "";
  const link_status eth0{"eth0", link_state::up}, eth1{"eth1", link_state::up}, eth7{"eth7", link_state::missing};
  CHECK(found.addresses == std::vector<address_status>{{false, eth1},
                                                       {false, eth1},
                                                       {false, eth0},
                                                       {false, eth1},
                                                       {false, {}},
                                                       {false, eth1},
                                                       {false, eth7},
                                                       {false, eth1}});
  CHECK(found.interfaces == std::vector{eth1, eth7});
  CHECK(net.try_add(vip_of("10.9.0.9/24")).error().text ==
        "cannot add 10.9.0.9: no interface is in its network. Check the address, or set the parameter `interface`");
  CHECK(net.try_add(vip_of("10.0.0.9/24", "eth7")).error().text ==
        "cannot add 10.0.0.9: interface eth7 does not exist. Create it, or correct the parameter `interface`");

  for (int n = 0; n < 2; ++n) net.add(vip_of("10.1.0.9"));
  net.holder.run("ip addr add 10.1.0.9/24 dev eth1");
  for (int n = 0; n < 2; ++n) net.remove("10.1.0.9");
  CHECK(net.holder.run("ip addr show to 10.1.0.9") == "");
}

TEST_CASE("addresses: the same IP address on another interface is neither adopted, limited nor removed") {
  for (const auto& f : {ipv4, ipv6})
    for (const auto& interfaces : {std::pair{"lo", ""}, {"lo", "eth0"}, {"eth1", "eth0"}}) {
      const auto* other = interfaces.first;
      CAPTURE(f.vip);
      CAPTURE(other);
      network net;
      if (!net.set_up()) return;
      auto address = f.address();
      address.interface = interfaces.second;
      net.holder.run(
          fmt::format("ip addr add {} dev {} preferred_lft 0 {}", f.vip, other, address.is_v6() ? "nodad" : ""));
      const auto before = net.holder.run(fmt::format("ip addr show to {}", f.vip));
      CHECK_FALSE(net.has(address));
      net.start_timer(60s);
      network::require(network::wait_for(
          [&](auto done) { net.subject->set_gates({{f.vip, gate::leased}}, {address}, true, done); }));
      net.add(address);
      CHECK(net.holder.prints("ip addr show dev eth0", f.vip));
      network::require(network::wait_for([&](auto done) { net.subject->remove(address, done); }));
      CHECK(net.holder.run(fmt::format("ip addr show to {}", f.vip)) == before);
    }
}

TEST_CASE("addresses: the machine's own connections keep their source") {
  network net;
  if (!net.set_up()) return;
  for (const auto* text : {"10.0.0.200/24", "10.0.0.3/28", "10.0.0.4", "10.0.0.5/16", "fd00::3/64", "fd00::4/120"})
    net.add(vip_of(text));
  CHECK(net.holder.prints("ip route get 10.0.0.2", "src 10.0.0.1 "));
  CHECK(net.holder.prints("ip route get fd00::2", "src fd00::1 "));
}

TEST_CASE("addresses: a wrong interface cannot take the traffic of another one") {
  network net;
  if (!net.set_up()) return;
  for (const auto* interface : {"eth1", "lo"})
    for (const auto* text : {"10.0.0.9/24", "10.0.0.9/25", "fd00::9/64", "fd00::9/120"})
      CHECK_FALSE_MESSAGE(net.try_add(vip_of(text, interface)), text, " on ", interface);
  net.add(vip_of("10.0.0.9", "lo"));
  CHECK(net.holder.prints("ip route get 10.0.0.2", "dev eth0 "));
}

TEST_CASE("addresses: a removal keeps the other addresses and routes of the network") {
  network net;
  if (!net.set_up()) return;
  net.holder.run("echo 0 | tee /proc/sys/net/ipv4/conf/*/promote_secondaries");
  const auto routes = net.holder.run("ip -6 route");
  for (const auto* text : {"10.5.0.1/24", "10.5.0.2/24", "fd05::1/64", "fd05::2/64"}) net.add(vip_of(text, "eth0"));
  net.holder.run("ip route add 10.6.0.0/24 via 10.5.0.9");
  net.remove("10.5.0.1");
  net.remove("fd05::1");
  CHECK(net.holder.prints("ip route get 10.6.0.1", "via 10.5.0.9 dev eth0 src 10.5.0.2"));
  CHECK(net.holder.prints("ip route get fd05::9", "dev eth0"));
  net.remove("fd05::2");
  net.serve(ipv6, 60s);
  CHECK(net.holder.run("ip -6 route") == routes); // in particular, no route expires
}

TEST_CASE("addresses: a gate makes the lifetime finite, and its removal makes the address permanent") {
  for (const auto& f : {ipv4, ipv6}) {
    CAPTURE(f.vip);
    network net;
    if (!net.set_up()) return;
    const auto routes = net.holder.run("ip route; ip -6 route");
    net.holder.run(fmt::format("ip addr add {}/{} dev eth0 {}", f.vip, f.prefix, f.address().is_v6() ? "nodad" : ""));
    net.set_gates({{f.vip, gate::closed}});
    CHECK_FALSE(is_permanent(net, f));
    CHECK(net.holder.run("ip route; ip -6 route") == routes);
    net.restart();
    net.set_gates({});
    CHECK(is_permanent(net, f));

    net.renew(f, 60s);
    net.remove(f.vip);
    net.renew(f, 120s); // extends the lifetimes
    CHECK_FALSE(net.has(f.address()));
  }
}

TEST_CASE("addresses: an extension does not restore an address that is removed at the same time") {
  for (const auto& f : {ipv4, ipv6}) {
    network net;
    if (!net.set_up()) return;
    for (int round = 0; round < 15; ++round) {
      net.serve(f, 60s);
      REQUIRE(eventually([end = now() + 30ms] { return now() > end; })); // the creation time is coarse
      auto removal = std::async(std::launch::async, [&] {
        return net.holder.attempt(fmt::format("ip addr del {}/{} dev eth0", f.vip, f.prefix)).first;
      });
      for (int n = 0; removal.wait_for(0s) != std::future_status::ready; ++n) net.renew(f, n % 2 == 0 ? 120s : 60s);
      REQUIRE(removal.get() == 0);
      CHECK_FALSE(net.has(f.address()));
    }
  }
}

TEST_CASE("addresses: renewals keep an address, and it leaves a dead daemon whose gate was flushed") {
  network net;
  if (!net.set_up()) return;
  net.restart(2s);
  const auto renew = [&] {
    net.start_timer(900ms);
    net.set_gates({{ipv4.vip, gate::leased}, {ipv6.vip, gate::leased}, {"10.0.0.201", gate::closed}}, true);
  };
  renew();
  for (const auto& each : {ipv4.address(), ipv6.address(), vip_of("10.0.0.201/24")}) net.add(each);
  // The closed address has the same first lifetime, and is not extended.
  CHECK(eventually([&] { return renew(), !net.has(vip_of("10.0.0.201/24")); }));
  CHECK(net.has(ipv4.address()));
  CHECK(net.has(ipv6.address()));
  net.subject.reset();
  net.holder.run("nft flush ruleset");
  CHECK(eventually([&] { return net.holder.run("ip addr show to 10.0.0.200; ip addr show to fd00::200").empty(); }));
  CHECK(net.holder.prints("ip route get fd00::2", "src fd00::1 "));
}

// A longer lease stands for a later renewal: both move the end of the lease away from the end of the lifetime.
TEST_CASE("addresses: the lifetime outlasts the lease by two seconds, for every length and rate of renewal") {
  network net;
  if (!net.set_up()) return;
  net.restart(linux_host_options{}.lifetime_margin);
  for (const auto& f : {ipv4, ipv6}) {
    for (const auto tolerate : {200ms, 1100ms, 9900ms, 60'000ms}) {
      for (const auto step : {tolerate / 10, tolerate * 9 / 10}) {
        CAPTURE(f.vip);
        CAPTURE(step.count());
        net.serve(f, tolerate);
        for (auto length = tolerate; length <= tolerate + std::max(2 * step, 2500ms); length += step) {
          const auto end = now() + length;
          net.renew(f, length);
          const auto shown = net.holder.run("ip -oneline addr show to " + f.vip);
          const std::chrono::seconds valid{std::stoi(shown.substr(shown.find("valid_lft") + std::strlen("valid_lft")))};
          CHECK((now() + valid - end) / 1ms >= 2000);
          CHECK(valid <= length + 5s);
        }
      }
    }
  }
}

TEST_CASE("addresses: an announcement updates the neighbours, unless the gate drops traffic") {
  for (const auto& f : {ipv4, ipv6}) {
    CAPTURE(f.vip);
    network net;
    if (!net.set_up()) return;
    const auto arp = net.client.socket(AF_PACKET, SOCK_DGRAM, htons(ETH_P_ARP));
    const auto is_updated = [&] { return net.client.prints("ip neigh show " + f.vip, "02:00:00:00:00:01"); };
    net.client.run("ip neigh add " + f.vip + " dev eth0 lladdr 02:00:00:00:00:99 nud stale");
    net.serve(f, 0s);
    net.subject->announce(f.address());
    net.renew(f, 60s);
    CHECK_FALSE(is_updated());
    net.subject->announce(f.address());
    CHECK(eventually(is_updated));
    if (f.address().is_v6()) continue;
    for (const int operation : {1, 2}) { // request, reply
      std::array<std::uint8_t, 28> packet{};
      REQUIRE(is_readable(arp, patience));
      REQUIRE(::recv(arp.get(), packet.data(), packet.size(), 0) == 28);
      CHECK(packet[7] == operation);
      for (const auto offset : {14U, 24U}) CHECK(ip_address::from(bytes(packet).subspan(offset, 4)).text() == f.vip);
    }
  }
}

TEST_CASE("addresses: the watch reports carrier and addresses, but no new lifetime") {
  std::atomic<int> calls = 0, single_calls = 0;
  network net;
  if (!net.set_up()) return;
  net.serve(ipv4, 60s);
  net.subject->watch([&] { return ++calls, true; });
  net.subject->watch([&] { return ++single_calls, false; });
  const auto state = [&] { return net.inspect({.interfaces = {"eth1"}}).interfaces.at(0).state; };
  const auto reports = [&](const network_namespace& where, const std::string& command) {
    (void)state(); // the worker has read the earlier notifications
    const int before = calls;
    where.run(command);
    return eventually([&] { return calls > before; });
  };
  CHECK(reports(net.holder, "ip addr add 10.0.0.9/24 dev eth0"));
  CHECK(state() == link_state::up);
  const int before = calls;
  for (const auto length : {70s, 80s}) net.renew(ipv4, length);
  CHECK(state() == link_state::up);
  CHECK(calls == before);
  CHECK(reports(net.holder, "ip addr del 10.0.0.200/24 dev eth0"));
  CHECK(reports(net.backend, "ip link set eth0 down"));
  CHECK(state() == link_state::no_carrier);
  CHECK(reports(net.holder, "ip link del eth1"));
  CHECK(state() == link_state::missing);
  CHECK(single_calls == 1);
}

TEST_CASE("addresses: the watch and the gates survive lost notifications") {
  std::atomic<int> calls = 0;
  network net;
  if (!net.set_up()) return;
  net.serve(ipv4, 60s);
  net.subject->watch([&] { return ++calls, true; });
  {
    std::promise<void> blocked, resume; // the destructor of `resume` releases the worker
    net.subject->inspect({}, [&blocked, until = resume.get_future().share()](const auto&) {
      blocked.set_value();
      until.wait();
    });
    blocked.get_future().wait();
    // Neither flood is a change by itself. The changes come when the queues are full.
    net.holder.run("yes 'addr change 10.0.0.1/24 dev eth0' | head -n 8000 | ip -batch -; "
                   "(echo 'add table ip user; add chain ip user c'; yes 'add rule ip user c counter' | head -n 20000) "
                   "| nft -f -; ip addr add 10.0.0.9/24 dev eth0; nft delete table inet troupe_test");
  }
  CHECK(eventually([&] { return calls > 0 && net.holder.prints("nft list tables", "inet troupe_test"); }));
}

TEST_CASE("addresses: a full queue refuses calls, and the destructor completes the others in order") {
  std::vector<std::size_t> completed;
  network net;
  if (!net.set_up()) return;
  {
    std::promise<void> blocked, resume;
    net.subject->inspect({}, [&blocked, until = resume.get_future().share()](const auto&) {
      blocked.set_value();
      until.wait();
    });
    blocked.get_future().wait();
    for (std::size_t n = 1; n < max_queued_calls; ++n)
      net.subject->inspect({}, [&completed, n](const auto&) { completed.push_back(n); });
    net.subject->add(ipv4.address(), [](const auto&) {});
    CHECK_FALSE(net.try_add(ipv6.address()));
  }
  net.subject.reset();
  CHECK(completed.size() == max_queued_calls - 1);
  CHECK(std::is_sorted(completed.begin(), completed.end()));
  CHECK(is_permanent(net, ipv4));
}

} // namespace troupe::agents::address::testing
