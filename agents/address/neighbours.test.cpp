// host::ask(), against the real kernel.
#include "agents/address/test_network.hpp"

namespace troupe::agents::address::testing {

neighbour_answers answers_to(const network& net, const std::vector<neighbour_question>& questions) {
  auto found = network::wait_for<neighbour_answers>([&](auto done) { net.subject->ask(questions, 200ms, done); });
  network::require(found);
  return *found;
}

TEST_CASE("neighbours: another machine answers with its MAC address, also for an address that this one has") {
  const std::string mac = "02:00:00:00:00:0a";
  for (const auto& f : {ipv4, ipv6}) {
    CAPTURE(f.vip);
    network net;
    if (!net.set_up()) return;
    net.client.run("ip link set eth0 address " + mac);
    net.serve(f, 60s);
    const std::vector<neighbour_question> questions{
        {"eth0", f.client, true}, {"eth0", f.vip}, {"eth1", f.client, true}, {"eth7", f.client}, {"lo", f.holder}};
    CHECK(answers_to(net, questions) == neighbour_answers{mac, "", "", "", ""});
    net.client.run(fmt::format("ip addr add {} dev eth0 {}", f.vip, f.address().is_v6() ? "nodad" : ""));
    CHECK(eventually([&] { return answers_to(net, questions) == neighbour_answers{mac, mac, "", "", ""}; }));
  }
}

TEST_CASE("neighbours: a known peer is found again after its MAC address has changed") {
  network net;
  if (!net.set_up()) return;
  const std::vector<neighbour_question> peer{{"eth0", ipv4.client, true}};
  REQUIRE(answers_to(net, peer).at(0) != "");
  net.client.run("ip link set eth0 address 02:00:00:00:00:0b");
  CHECK(answers_to(net, peer).at(0) == ""); // it was asked by unicast
  CHECK(answers_to(net, peer).at(0) == "02:00:00:00:00:0b");
}

TEST_CASE("neighbours: an interface without an address can ask, and this machine's other interface does not count") {
  network net;
  if (!net.set_up()) return;
  net.holder.run("ip link add v0 type veth peer v1; ip link set v0 up; ip link set v1 up; ip -4 addr flush dev eth0");
  CHECK(answers_to(net, {{"eth0", ipv4.client}}).at(0) != "");
  CHECK(eventually([&] { return answers_to(net, {{"v0", "10.1.0.1", true}}).at(0) != ""; }));
  CHECK(answers_to(net, {{"v0", "10.1.0.1"}}).at(0) == "");
}

} // namespace troupe::agents::address::testing
