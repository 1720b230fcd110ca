#include "transport/packet_sizes.hpp"
#include "transport/path_probe.hpp"
#include "transport/testing/switchboard_fixture.hpp"

#include <doctest/doctest.h>

namespace troupe::transport_test {

// n1 probes n2, whose spare address carries datagrams of up to spare_limit bytes.
struct probed_pair : two_nodes {
  const endpoint spare = test_endpoint(9);
  std::size_t spare_limit = ethernet_mtu;
  bool spare_tcp = true;

  probed_pair() {
    boot("n1");
    boot("n2");
    auto keys = directory();
    keys.nodes.at(node_name{"n2"}).addresses.push_back(spare);
    set_directory("n1", keys);
    at("n1").monitor->set_own_networks(2);
    second_addresses = {{spare, test_endpoint(2)}};
    on_dials = [this](const endpoint& to) { return to != spare || spare_tcp; };
    on_the_wire = [this](const endpoint& from, const endpoint& to, byte_buffer& data) {
      if (to == spare && data.size() <= spare_limit) relay(from, test_endpoint(2), data);
      return to != spare;
    };
    REQUIRE(run_until([this] { return up(); }));
    send("n2", "n1", route::datagram, "tick");
    run_for(10s);
  }

  std::vector<path_problem> after_rounds(unsigned count) {
    for (unsigned i = 0; i < count; ++i) {
      at("n1").monitor->next_round({node_name{"n2"}});
      run_for(100ms);
    }
    return at("n1").monitor->problems();
  }
};

TEST_CASE("path monitor: each fault is reported after three lost rounds and cleared after the repair") {
  struct row {
    std::size_t limit;
    bool tcp;
    path_fault fault;
  };
  for (auto each : {row{0, false, path_fault::unreachable}, row{ethernet_mtu, false, path_fault::tcp_blocked},
                    row{1000, true, path_fault::datagrams_too_big}, row{1400, true, path_fault::full_packets_lost}}) {
    CAPTURE(each.limit);
    probed_pair w;
    w.spare_limit = each.limit;
    w.spare_tcp = each.tcp;
    CHECK(w.after_rounds(3).empty());
    CHECK(w.after_rounds(2) == std::vector<path_problem>{{node_name{"n2"}, w.spare, each.fault}});
    w.spare_limit = ethernet_mtu;
    w.spare_tcp = true;
    CHECK(w.after_rounds(1).empty());
  }
}

TEST_CASE("path monitor: probes are not rejected and do not disturb the link") {
  probed_pair w;
  auto stream = w.link("n1", "n2").stream().open_stream();
  auto rejections = [&] { return w.at("n1").refused.size() + w.at("n2").refused.size(); };
  auto before = rejections();
  CHECK(w.after_rounds(100).empty());
  CHECK(rejections() == before);
  CHECK(w.at("n2").board->door().guests() == 0);
  CHECK(w.link("n1", "n2").stream().open_stream() == stream);
}

TEST_CASE("path monitor: no false warning") {
  probed_pair w;
  SUBCASE("the peer is down") {
    w.crash("n2");
  }
  SUBCASE("a fifth of all packets is lost") {
    w.loss = 200'000;
  }
  SUBCASE("this node has only one network") {
    w.at("n1").monitor->set_own_networks(1);
    w.spare_limit = 0;
  }
  for (int i = 0; i < 100; ++i) REQUIRE(w.after_rounds(1).empty());
}

TEST_CASE("path monitor: a peer that sends but receives nothing is unreached") {
  probed_pair w;
  auto is_unreached = [&] { return w.at("n1").monitor->is_unreached(w.link("n1", "n2")); };
  w.after_rounds(2);
  CHECK_FALSE(is_unreached());
  auto open_port = std::exchange(
      w.on_the_wire, [](const endpoint& from, const endpoint&, byte_buffer&) { return from == test_endpoint(2); });
  w.after_rounds(2);
  REQUIRE(w.link("n1", "n2").state().datagrams);
  CHECK(is_unreached());
  w.on_the_wire = open_port;
  w.after_rounds(2);
  CHECK_FALSE(is_unreached());
}

} // namespace troupe::transport_test
