#include "actors/tracking/network_watch.hpp"

#include <doctest/doctest.h>

namespace troupe::tracking::network_watch_test {

using namespace std::chrono_literals;
using names = std::vector<node_name>;

const node_name n1{"n1"}, n2{"n2"}, n3{"n3"};
constexpr address::condition_id link{7};

struct node {
  explicit node(std::size_t count = 3, const node_name& self = n1)
    : watch(self) {
    for (std::size_t i = 1; i <= count; ++i) {
      const auto name = "n" + std::to_string(i);
      around.peers[node_name{name}] = {{link, "ip-" + name, "mac-" + name}};
      owners["ip-" + name] = "mac-" + name;
    }
    watch.follow(around, now);
  }

  // Calls `each` after each round.
  void pass(duration time, const std::function<void()>& each = [] {}) {
    for (const auto end = now + time;
         (now = std::min(std::max(now, watch.next_deadline().value_or(end)), end)) < end;) {
      agents::address::neighbour_answers answers;
      for (const auto& question : watch.start_round(now))
        answers.push_back(question.mac.empty() || question.mac == owners[question.ip] ? owners[question.ip] : "");
      REQUIRE_FALSE(answers.empty());
      questions += answers.size();
      watch.round_ended(answers, now += answer_wait);
      each();
    }
  }
  [[nodiscard]] address::neighbourhood says() const { return watch.report().at(0); }

  network_watch watch;
  network_watch::surroundings around{{{link, "vip", "eth0", "ip-n1", "mac-n1"}}, {}, {}, 2s};
  std::map<std::string, std::string> owners;
  instant now = instant{} + 100s;
  std::size_t questions = 0;
};

TEST_CASE("network watch: a peer is silent after tolerate, and within a second of it") {
  for (const duration tolerate : {duration{200ms}, duration{2s}, duration{60s}})
    for (duration phase{}; phase < 1s; phase += 50ms) {
      node n;
      n.around.tolerate = tolerate;
      n.watch.follow(n.around, n.now);
      n.pass(5s + phase);
      REQUIRE(n.says().reached == names{n2, n3});
      n.owners.erase("ip-n2");
      const auto cut_at = n.now;
      std::optional<instant> noticed;
      n.pass(tolerate + 5s, [&] { noticed = n.says().silent == names{n2} ? noticed.value_or(n.now) : noticed; });
      REQUIRE(n.says().silent == names{n2});
      CHECK(*noticed - cut_at >= tolerate * 2 / 3);
      CHECK(*noticed - cut_at <= tolerate + 1s);
    }
}

TEST_CASE("network watch: peers that fail one after the other within tolerate become silent together") {
  node n;
  n.pass(5s);
  n.owners.erase("ip-n2");
  n.pass(1s);
  n.owners.erase("ip-n3");
  n.pass(10s, [&] { CHECK((n.says().silent.empty() || n.says().reached.empty())); });
  CHECK(n.says().silent == names{n2, n3});
  CHECK(n.says().has_reached);
}

TEST_CASE("network watch: a peer is asked at the MAC address that it reports") {
  node n;
  n.pass(5s);
  n.owners["ip-n2"] = "mac-x";
  n.pass(5s);
  CHECK(n.says().silent == names{n2});
  n.around.peers.at(n2).at(0).own_mac = "mac-x";
  n.watch.follow(n.around, n.now);
  n.pass(2s);
  CHECK(n.says().reached == names{n2, n3});
}

TEST_CASE("network watch: that the network has worked outlasts a restart and a changed address") {
  node n(2);
  n.owners.clear();
  n.pass(5s);
  CHECK_FALSE(n.says().has_reached);
  n.around.peers.at(n2).at(0).has_reached = true;
  n.watch.follow(n.around, n.now);
  n.around.networks.at(0).link = address::condition_id{8};
  n.watch.follow(n.around, n.now);
  CHECK(n.says().has_reached);
}

TEST_CASE("network watch: a holder without an IP address of its own is asked for its virtual IP") {
  node n;
  n.around.networks.at(0).own_ip.clear();
  n.watch.follow(n.around, n.now);
  CHECK(n.says().own_ip.empty());
  n.around.held = {"vip"};
  n.watch.follow(n.around, n.now);
  CHECK(n.says().own_ip == "vip");
}

TEST_CASE("network watch: a node asks the three peers that follow it") {
  node n(6, node_name{"n5"});
  n.pass(10s);
  CHECK(n.says().reached == names{n1, n2, node_name{"n6"}});
  CHECK(n.questions <= 3 * 16);
}

TEST_CASE("network watch: only the holder reports a second machine, and only one that keeps answering") {
  node n;
  n.owners["vip"] = "mac-x";
  n.pass(10s);
  CHECK(n.says().other_mac.empty());
  n.around.held = {"vip"};
  n.watch.follow(n.around, n.now);
  n.pass(10s, [&] {
    CHECK(n.says().other_mac.empty());
    n.owners.erase("vip");
  });
  n.owners["vip"] = "mac-x";
  n.pass(5s);
  CHECK(n.says().other_mac == "mac-x");
  n.owners.erase("vip");
  n.pass(5s);
  CHECK(n.says().other_mac.empty());
}

} // namespace troupe::tracking::network_watch_test
