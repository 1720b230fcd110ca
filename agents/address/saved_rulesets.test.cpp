// Rulesets that an administrator saves while a lease runs, against the real kernel.
#include "agents/address/test_network.hpp"

namespace troupe::agents::address::testing {

// Saves the holder's ruleset. Linux must accept it over the running tables, and on a machine that has just booted.
void check_loads(const network& net, const std::string& options = {}) {
  const auto saved = net.holder.run("nft " + options + " list ruleset");
  net.holder.run(load(saved, "--check"));
  net.backend.run("nft flush ruleset; " + load(saved));
}

void renew_slowly(const network& net, const gates& all, duration length, duration delay) {
  net.start_timer(length);
  REQUIRE(eventually([end = now() + delay] { return now() > end; }));
  net.set_gates(all, true);
}

TEST_CASE("saved rulesets: one loads after a slow grant, and after each change of the lease's length") {
  network net;
  if (!net.set_up()) return;
  const gates all{{ipv4.vip, gate::leased}, {ipv6.vip, gate::leased}, {"10.0.0.201", gate::closed}};
  // Each delay falls into another window.
  for (const auto& [length, delay] : {std::pair{8s, 550ms}, {16s, 550ms}, {12s, 200ms}, {60s, 0ms}}) {
    renew_slowly(net, all, length, 0ms);
    net.holder.run("nft flush set inet troupe_test renewed"); // the repair leaves the lease to a timer
    for (const auto each : {delay, 0ms, delay}) {
      renew_slowly(net, all, length, each);
      check_loads(net);
    }
  }
  for (const auto* options : {"--stateless", "--numeric", "--handle"}) check_loads(net, options);
}

TEST_CASE("saved rulesets: one loads while the lease runs out") {
  for (const bool by_packet : {false, true}) {
    network net;
    if (!net.set_up()) return;
    net.serve(ipv4, 200ms);
    if (by_packet) net.renew(ipv4, 200ms);
    const auto end = now() + 250ms;
    std::vector<std::string> saved;
    do saved.push_back(net.holder.run("nft list ruleset"));
    while (now() < end);
    for (const auto& each : saved) net.backend.run("nft flush ruleset; " + load(each));
  }
}

TEST_CASE("saved rulesets: a new daemon keeps the longest renewal, but not its element") {
  network net;
  if (!net.set_up()) return;
  const traffic flow(net, ipv4);
  net.serve(ipv4, 0s);
  net.subject.reset();
  for (const auto* family : {"inet", "arp"})
    net.holder.run(fmt::format("nft add element {} troupe_test renewed "
                               "'{{ 0 timeout 2s, 1 timeout 50s, 2 timeout 2s, 3 timeout 2s }}'",
                               family));
  net.restart();
  REQUIRE(net.installed().size() == 1);
  CHECK(net.holder.prints("nft list table inet troupe_test", "timeout 4"));
  CHECK(flow.passes());
  for (int n = 0; n < 2; ++n) net.renew(ipv4, 60s);
  check_loads(net);
}

TEST_CASE("saved rulesets: a saved round does not make a later grant look fast") {
  network net;
  if (!net.set_up()) return;
  net.serve(ipv4, 60s);
  net.holder.run("nft add element inet troupe_test started0 { 127.0.0.99 }"); // without a timeout, as JSON has it
  CHECK(eventually([&] { return !net.holder.prints("nft list set inet troupe_test started0", "127.0.0.99"); }));
}

TEST_CASE("saved rulesets: one that is loaded over the tables of a dead daemon gives the next daemon no lease") {
  for (const bool by_packet : {false, true}) {
    CAPTURE(by_packet);
    network net;
    if (!net.set_up()) return;
    const traffic flow(net, ipv4);
    net.serve(ipv4, 60s);
    if (by_packet) net.renew(ipv4, 60s);
    const auto saved = net.holder.run("nft list ruleset");
    const auto active = [&] { return net.holder.run("nft list set inet troupe_test active0"); };
    const auto saved_active = active();
    do net.renew(ipv4, 0s);
    while (active() != saved_active);
    net.subject.reset();
    net.holder.run(load(saved));
    net.restart();
    CHECK(net.installed() == gates{{ipv4.vip, gate::leased}});
    CHECK(flow.is_dropped());
  }
}

} // namespace troupe::agents::address::testing
