// Gates, timers and firewall reloads, against the real kernel.
#include "agents/address/netlink.hpp"
#include "agents/address/test_network.hpp"

#include <atomic>
#include <filesystem>
#include <linux/capability.h>
#include <linux/netfilter/nfnetlink.h>
#include <sys/syscall.h>

namespace troupe::agents::address::testing {

constexpr auto tick = 10ms;

// Linux ends a timer within a tick. A restored timer may end earlier by the time that its restoration was allowed.
void check_ends(const traffic& flow, instant earliest, instant latest) {
  const auto [last, lost] = flow.wait_for_end();
  CHECK((last - latest) / 1ms <= 2 * tick / 1ms);
  CHECK((earliest - lost) / 1ms <= 200);
  CHECK(flow.is_dropped());
}

// Whether the holder answers ARP or a neighbour solicitation for the address.
bool resolves(const network& net, const traffic& flow) {
  net.client.run("ip neigh flush dev eth0");
  (void)delivers(flow.at_client, flow.f.vip, flow.at_vip, 200ms);
  return net.client.prints("ip neigh show " + flow.f.vip, "02:00:00:00:00:01");
}

TEST_CASE("address gates: traffic, ARP and neighbour discovery stop when the timer ends, and resume with a renewal") {
  for (const auto& f : {ipv4, ipv6}) {
    CAPTURE(f.vip);
    network net;
    if (!net.set_up()) return;
    const traffic flow(net, f);
    net.serve(f, 60s);
    CHECK(flow.passes());
    CHECK(resolves(net, flow));

    const auto before = now();
    net.renew(f, 400ms);
    const auto after = now();
    net.start_timer(60s); // the spare timer has no effect
    check_ends(flow, before + 400ms, after + 400ms);
    CHECK_FALSE(resolves(net, flow));
    CHECK(delivers(flow.at_client, f.holder, net.holder.bound(SOCK_DGRAM, f.holder), patience));

    net.set_gates({{f.vip, gate::leased}}, true);
    CHECK(resolves(net, flow));
    net.set_gates({{f.vip, gate::closed}});
    CHECK(flow.is_dropped());
    CHECK_FALSE(resolves(net, flow));
    net.set_gates({});
    CHECK(resolves(net, flow));
    CHECK(net.holder.run("nft list ruleset") == "");
  }
}

TEST_CASE("address gates: the spare timer restarts, counts from its start, and is used once") {
  network net;
  if (!net.set_up()) return;
  const traffic flow(net, ipv4);
  const gates leased{{ipv4.vip, gate::leased}};
  CHECK_FALSE(net.try_set_gates(leased, true));
  CHECK(net.installed().empty());
  net.serve(ipv4, 60s);
  CHECK_FALSE(net.try_set_gates(leased, true));
  CHECK(flow.passes());

  net.start_timer(60s);
  net.start_timer(100ms);
  REQUIRE(eventually([end = now() + 100ms + 2 * tick] { return now() > end; }));
  net.set_gates(leased, true);
  CHECK(flow.is_dropped());

  net.start_timer(100ms);
  net.renew(ipv4, 60s);
  CHECK(flow.passes());
  net.renew(ipv4, 1ms); // Linux would round this to "no timeout"
  CHECK(flow.is_dropped());
}

TEST_CASE("address gates: a renewal is no transaction, and its lease counts from the start of the timer") {
  for (const auto& f : {ipv4, ipv6}) {
    network net;
    if (!net.set_up()) return;
    const traffic flow(net, f);
    net.serve(f, 4s);
    auto notifications = net.holder.inside([] { return netlink::socket::open(NETLINK_NETFILTER, {NFNLGRP_NFTABLES}); });
    REQUIRE(notifications.has_value());
    const auto has_new_generation = [&] {
      bool any = false;
      notifications->drain([&](const nlmsghdr&) { any = true; });
      return any;
    };
    instant before{}, after{};
    // On a busy machine a renewal can take so long that it needs a transaction.
    REQUIRE(eventually([&] {
      before = now();
      net.start_timer(4s);
      after = now();
      while (now() < before + 100ms) CHECK(flow.passes());
      net.set_gates({{f.vip, gate::leased}}, true);
      return !has_new_generation();
    }));
    net.start_timer(4s); // without a grant
    CHECK(resolves(net, flow));
    check_ends(flow, before + 4s - 250ms, after + 4s);
    CHECK_FALSE(resolves(net, flow));
  }
}

TEST_CASE("address gates: a renewal works without the loopback interface") {
  network net;
  if (!net.set_up()) return;
  const traffic flow(net, ipv4);
  net.holder.run("ip link set lo down");
  net.serve(ipv4, 400ms);
  REQUIRE(eventually([&] { return flow.is_dropped(); }));
  CHECK(eventually([&] { return net.renew(ipv4, 400ms), !flow.is_dropped(); }));
}

TEST_CASE("address gates: a saved ruleset blocks nothing while the daemon is down for an upgrade") {
  for (const auto how : {gate::leased, gate::closed}) {
    network net;
    if (!net.set_up()) return;
    const traffic flow(net, ipv4);
    net.serve(ipv4, 0s);
    net.set_gates({{ipv4.vip, how}});
    for (int reloads = 0; reloads < 2; ++reloads) { // also after the repair of a loaded table
      const auto saved = "flush ruleset\n" + net.holder.run("nft list ruleset");
      net.set_gates({});
      net.subject.reset();
      net.holder.run(load(saved));
      CHECK(flow.passes());
      CHECK(resolves(net, flow));
      net.restart();
      CHECK(net.installed().empty());
      net.set_gates({{ipv4.vip, how}});
      net.holder.run(load(saved));
      CHECK(eventually([&] { return flow.is_dropped(); }));
    }
  }
}

TEST_CASE("address gates: an established TCP connection stalls in both directions, and survives") {
  for (const auto& f : {ipv4, ipv6}) {
    network net;
    if (!net.set_up()) return;
    net.serve(f, 60s);
    const auto listener = net.holder.bound(SOCK_STREAM, f.vip);
    const auto client = net.client.bound(SOCK_STREAM, f.client);
    const endpoint vip(f.vip, echo_port);
    REQUIRE(::listen(listener.get(), 1) == 0);
    REQUIRE(::connect(client.get(), vip.get(), sizeof vip.storage) == 0);
    const descriptor server(::accept4(listener.get(), nullptr, nullptr, SOCK_CLOEXEC));
    net.renew(f, 0s);
    for (const auto* end : {&client, &server}) REQUIRE(::send(end->get(), "x", 1, 0) == 1);
    for (const auto* end : {&client, &server}) CHECK_FALSE(is_readable(*end, 100ms));
    net.renew(f, 60s);
    for (const auto* end : {&client, &server}) CHECK(is_readable(*end, patience));
  }
}

TEST_CASE("address gates: DNAT of the address and its replies are gated") {
  network net;
  if (!net.set_up()) return;
  net.holder.run(load("table ip user { chain in { type nat hook prerouting priority dstnat; "
                      "ip daddr 10.0.0.200 dnat to 10.1.0.2; }; }"));
  const auto client = net.client.bound(SOCK_DGRAM, ipv4.client);
  const auto backend = net.backend.bound(SOCK_DGRAM, "10.1.0.2");
  net.serve(ipv4, 60s);
  CHECK(delivers(client, ipv4.vip, backend, patience));
  CHECK(delivers(backend, ipv4.client, client, patience));
  net.renew(ipv4, 0s);
  CHECK_FALSE(delivers(client, ipv4.vip, backend));
  CHECK_FALSE(delivers(backend, ipv4.client, client));
}

TEST_CASE("address gates: a former holder and the traffic that it forwards reach the new holder") {
  for (const auto& f : {ipv4, ipv6}) {
    network net;
    if (!net.set_up()) return;
    net.serve(f, 0s);
    net.remove(f.vip);
    net.client.run(fmt::format("ip addr add {}/{} dev eth0 {}; ip route add 10.1.0.0/24 via 10.0.0.1", f.vip, f.prefix,
                               f.address().is_v6() ? "nodad" : ""));
    const auto new_holder = net.client.bound(SOCK_DGRAM, f.vip);
    const auto local = net.holder.bound(SOCK_DGRAM, f.holder);
    CHECK(delivers(local, f.vip, new_holder, patience));
    CHECK(delivers(new_holder, f.holder, local, patience));
    if (f.address().is_v6()) continue;
    const auto behind = net.backend.bound(SOCK_DGRAM, "10.1.0.2");
    CHECK(delivers(behind, f.vip, new_holder, patience));
    CHECK(delivers(new_holder, "10.1.0.2", behind, patience));
  }
}

TEST_CASE("address gates: every kind of firewall reload is repaired without a call") {
  network net;
  if (!net.set_up()) return;
  const traffic flow(net, ipv4);
  net.serve(ipv4, 60s);
  REQUIRE(flow.passes());
  const auto saved_open = net.holder.run("nft list ruleset");
  for (const std::string& reload :
       {std::string("flush ruleset"), std::string("delete table inet troupe_test"),
        std::string("delete table arp troupe_test"), std::string("flush table inet troupe_test"),
        std::string("flush set inet troupe_test gated4"), std::string("add table inet troupe_test { flags dormant; }"),
        saved_open, "flush ruleset\n" + saved_open}) {
    CAPTURE(reload);
    net.renew(ipv4, 0s);
    net.holder.run(load(reload));
    CHECK(eventually([&] { return flow.is_dropped() && !resolves(net, flow); }));
    net.renew(ipv4, 60s);
    CHECK(resolves(net, flow));
    CHECK(flow.passes());
  }
}

TEST_CASE("address gates: repairs and renewals lose no packet of a healthy holder") {
  network net;
  if (!net.set_up()) return;
  const traffic flow(net, ipv4);
  net.serve(ipv4, 60s);
  REQUIRE(flow.passes());
  std::atomic<int> sent = 0, lost = 0;
  {
    const std::jthread sender([&](const std::stop_token& stop) {
      for (; !stop.stop_requested(); ++sent) lost += delivers(flow.at_client, ipv4.vip, flow.at_vip, 2s) ? 0 : 1;
    });
    for (int round = 0; round < 10; ++round) {
      net.start_timer(60s);
      net.holder.run("nft flush ruleset");
      net.set_gates({{ipv4.vip, gate::leased}}, true);
      for (int n = 0; n < 10; ++n) net.renew(ipv4, 60s);
      net.restart();
      REQUIRE(net.installed().size() == 1);
    }
  }
  CHECK(sent > 0);
  CHECK(lost == 0);
}

TEST_CASE("address gates: neither a repair nor a new daemon extends the lease") {
  network net;
  if (!net.set_up()) return;
  const traffic flow(net, ipv6);
  net.serve(ipv6, 60s);
  REQUIRE(flow.passes());
  const gates all{{ipv6.vip, gate::leased}, {"10.0.0.201", gate::closed}};
  const auto before = now();
  net.start_timer(1500ms);
  const auto after = now();
  net.set_gates(all, true);
  net.start_timer(60s);
  SUBCASE("repair") {
    net.holder.run("nft flush ruleset");
  }
  SUBCASE("restart") {
    net.restart();
    CHECK_FALSE(net.try_set_gates(all, true));
  }
  CHECK(net.installed() == all);
  net.subject.reset();
  check_ends(flow, before + 1500ms, after + 1500ms);
}

TEST_CASE("address gates: a saved ruleset loads, and its stale gates block nothing") {
  network net;
  if (!net.set_up()) return;
  const traffic flow(net, ipv4);
  net.holder.run("nft add table inet user");
  net.set_gates({{ipv4.vip, gate::closed}});
  net.add(ipv4.address());
  const auto saved = "flush ruleset\n" + net.holder.run("nft list ruleset");
  net.set_gates({});
  net.holder.run(load(saved));
  CHECK(eventually([&] { return net.holder.run("nft list tables") == "table inet user\n"; }));
  CHECK(flow.passes());

  net.subject.reset();
  net.holder.run(load(saved) + "nft flush set inet troupe_test boot; nft add element inet troupe_test boot { 1 }");
  net.restart(); // as in a later boot
  CHECK(net.installed().empty());
  CHECK(flow.passes());
}

TEST_CASE("address gates: two daemons in one namespace and a foreign table cause no repair") {
  network net;
  if (!net.set_up()) return;
  net.serve(ipv4, 60s);
  const auto handles = [&] { return net.holder.run("nft --handle list chain inet troupe_test gates"); };
  const auto before = handles();
  const auto other = net.make_host("troupe_test_2");
  network::require(
      network::wait_for([&](auto done) { other->set_gates({{"10.0.0.201", gate::closed}}, {}, false, done); }));
  network::require(network::wait_for([&](auto done) { other->set_gates({}, {}, false, done); }));
  net.holder.run("nft add table inet user");
  net.renew(ipv4, 60s);
  CHECK(handles() == before);
  CHECK(net.installed() == gates{{ipv4.vip, gate::leased}});

  CHECK(table_name("n-1.a", "/var/lib/troupe") == "troupe_n_1_a_d19ccee2");
  CHECK(table_name("n1", "/var/lib/troupe") == table_name("n1", "/var/lib/./troupe/"));
  CHECK(table_name("n1", "/var/lib/troupe/a") != table_name("n1", "/var/lib/troupe/b"));
}

TEST_CASE("address gates: the largest number of gates can be replaced and adopted") {
  network net;
  if (!net.set_up()) return;
  gates all;
  for (const auto* start : {"fd01::", "fd02::"}) {
    all.clear();
    for (std::size_t n = 1; n <= 2 * config::max_virtual_ips; ++n) all[fmt::format("{}{:x}", start, n)] = gate::closed;
    net.set_gates(all);
  }
  net.restart();
  CHECK(net.installed() == all);
  all[ipv4.vip] = gate::closed;
  CHECK_FALSE(net.try_set_gates(all, false));
}

TEST_CASE("address gates: without capabilities, inspection works and changes name the fix") {
  network net;
  if (!net.set_up()) return;
  net.subject = make_linux_host({"troupe_test", [&] {
                                   net.holder.enter();
                                   __user_cap_header_struct header{_LINUX_CAPABILITY_VERSION_3, 0};
                                   std::array<__user_cap_data_struct, 2> none{};
                                   ::syscall(SYS_capset, &header, none.data()); // of this thread only
                                 }});
  CHECK_FALSE(net.has(ipv4.address()));
  net.remove(ipv4.vip);
  for (const auto& refused : {net.try_add(ipv4.address()), net.try_set_gates({{ipv4.vip, gate::leased}}, false)}) {
    REQUIRE_FALSE(refused);
    CHECK(
        refused.error().text ==
        "cannot use nftables: Operation not permitted. Run trouped as root, or give it CAP_NET_ADMIN and CAP_NET_RAW");
  }
}

TEST_CASE("address gates: nothing is opened before the first call, and no child inherits a socket") {
  network net;
  if (!net.set_up()) return;
  const auto count = [](const char* directory) {
    return std::distance(std::filesystem::directory_iterator(directory), {});
  };
  net.subject.reset();
  const auto files = count("/proc/self/fd");
  const auto inherited = net.holder.run("ls /proc/self/fd");
  net.restart();
  CHECK(count("/proc/self/fd") == files);
  net.subject->watch([] { return true; });
  net.serve(ipv4, 60s);
  net.serve(ipv6, 60s);
  CHECK(net.holder.run("ls /proc/self/fd") == inherited);
  net.subject.reset();
  CHECK(count("/proc/self/fd") == files);
}

} // namespace troupe::agents::address::testing
