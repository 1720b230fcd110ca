// Blocked TCP on one of two networks, and seed addresses that differ from the configured ones.
#include "transport/testing/switchboard_fixture.hpp"

#include <doctest/doctest.h>

namespace troupe::transport_test {

static directory_of_keys with_addresses(directory_of_keys keys, const char* name, std::vector<endpoint> addresses) {
  keys.nodes.at(node_name{name}).addresses = std::move(addresses);
  return keys;
}

TEST_CASE("failover: a stream moves to the second network when only TCP is blocked on the first") {
  two_nodes w;
  w.boot_both();
  w.set_directory("n1", with_addresses(w.directory(), "n2", {test_endpoint(2), test_endpoint(9)}));
  w.second_addresses = {{test_endpoint(9), test_endpoint(2)}};
  REQUIRE(w.run_until([&] { return w.up(); }));
  w.run_for(1s);
  w.on_dials = [&](const endpoint& to) { return w.second_addresses.contains(to); };
  duration limit = 1s;
  SUBCASE("the stream is reset, and the first address is dialled in vain") {
    w.cut_streams();
  }
  SUBCASE("the stream stalls, and the first address is skipped") {
    w.stall_streams(1h);
    limit = 200ms;
  }
  CHECK(w.run_until(
      [&] {
        w.send("n2", "n1", route::datagram, "tick");
        w.send("n1", "n2", route::stream, "slot");
        return !w.at("n2").got.empty();
      },
      limit));
}

TEST_CASE("seeds: nodes meet at their seed addresses when all configured addresses are out of date") {
  two_nodes w;
  w.boot_both();
  auto stale = with_addresses(with_addresses(w.directory(), "n1", {test_endpoint(71)}), "n2", {test_endpoint(72)});
  w.set_directory("n1", stale);
  w.set_directory("n2", stale);
  REQUIRE_FALSE(w.run_until([&] { return w.up(); }, 3s));
  w.at("n1").board->set_seeds(w.directory().nodes);
  REQUIRE(w.run_until([&] { return w.up(); }, 5s));
  w.crash("n2");
  CHECK(w.run_until([&] { return !w.at("n1").answered.empty(); }, 2s));
}

TEST_CASE("seeds: another machine at an old seed address does not count as the peer's host") {
  two_nodes w;
  auto keys = w.directory();
  w.add("other", 72); // refuses connections
  w.boot("n1");
  w.set_directory("n1", keys);
  w.at("n1").board->set_seeds(with_addresses(keys, "n2", {test_endpoint(72)}).nodes);
  int seed_dials = 0;
  w.on_dials = [&](const endpoint& to) { return to == test_endpoint(72) && ++seed_dials > 0; };
  w.run_for(10s);
  CHECK(seed_dials > 0);
  CHECK(w.at("n1").answered.empty());
}

TEST_CASE("seeds: an old seed address is dropped once the peer is found at a configured one") {
  two_nodes w;
  w.boot_both();
  w.at("n1").board->set_seeds(with_addresses(w.directory(), "n2", {test_endpoint(72)}).nodes);
  CHECK(w.link("n1", "n2").peer().addresses == std::vector{test_endpoint(2), test_endpoint(72)});
  REQUIRE(w.run_until([&] { return w.up(); }));
  CHECK(w.link("n1", "n2").peer().addresses == std::vector{test_endpoint(2)});
}

} // namespace troupe::transport_test
