#include "actors/cluster/testing/tracking.hpp"
#include "actors/scheduler/native/fixture.hpp"
#include "actors/scheduler/native/standing_placement.hpp"

#include <doctest/doctest.h>

namespace troupe::scheduler::address_facts_test {

using namespace native_fixture;
using cluster::test::http_track;
using cluster::test::tracked_address;
using enum address::verdict;

config::cluster preferring_n1(std::int32_t weight = 0) {
  auto c = cluster_of(3, {tracked_address("vip", "10.0.0.200/24", {http_track("http://a/", weight)})});
  c.locations = {prefers("vip", "n1", 100), prefers("vip", "n2", 50)};
  return c;
}

// All conditions hold, and everything runs on n1.
struct serving : world {
  explicit serving(config::cluster c = preferring_n1())
    : world(std::move(c)) {
    for (const auto* node : {"n1", "n2", "n3"}) track(node, holds);
    commit();
    for (const auto& r : log.s.config().value.resources) {
      REQUIRE(at(r.name.text.c_str()) == "n1");
      log.run(r.name.text.c_str(), "n1");
    }
  }
  void track(const char* node, address::verdict is, address::verdict link = holds) {
    REQUIRE(report_tracking(log, node, "vip", {link, is}) == refusal::none);
  }
};

TEST_CASE("an address prefers a holding track to a failed one, and that to a lost carrier") {
  serving w;
  w.track("n1", failed);
  CHECK(w.at("vip") == "n2");
  CHECK(w.why("vip").nodes[0].drawbacks == std::vector<std::string>{"refused"});
  w.track("n2", holds, failed);
  CHECK(w.at("vip") == "n3");
  CHECK(w.why("vip").rule == decided_by::drawback);
  w.track("n1", holds, failed);
  w.track("n3", failed);
  CHECK(w.at("vip") == "n3");
}

TEST_CASE("a failback waits for its delay, but an escape, a standby and a move do not") {
  auto c = preferring_n1();
  c.resources.at(0).failback_delay = std::chrono::seconds{60};
  serving w(c);
  const auto pass = [&](int seconds) {
    w.log.clock += std::chrono::seconds{seconds};
    REQUIRE(w.log.say(command::tick{}) == refusal::none);
  };
  w.track("n1", failed);
  REQUIRE(w.at("vip") == "n2");
  w.commit();
  w.log.stop("vip", "n1");
  w.log.done("vip", "n1");
  w.log.run("vip", "n2");
  pass(100);
  w.track("n1", holds);
  const auto end = w.log.s.now() + std::chrono::seconds{60};
  pass(50);
  REQUIRE(w.at("vip") == "n2");
  SUBCASE("the delay ends, also after a single failed test") {
    w.track("n1", falling);
    w.track("n1", holds);
    CHECK(cluster::next_deadline(w.log.s) == end);
    pass(10);
    CHECK(w.at("vip") == "n1");
  }
  SUBCASE("another failure restarts it") {
    w.track("n1", failed);
    w.track("n1", holds);
    pass(50);
    CHECK(w.at("vip") == "n2");
  }
  SUBCASE("the holder fails") {
    w.track("n2", failed);
    CHECK(w.at("vip") == "n1");
  }
  SUBCASE("the holder is in standby") {
    w.direct(directive_kind::standby, "n2");
    CHECK(w.at("vip") == "n1");
  }
  SUBCASE("an operator bans it from the holder") {
    w.log.operator_says(command::directive{.kind = directive_kind::ban, .subject = "vip", .node = node_name{"n2"}});
    CHECK(w.at("vip") == "n1");
  }
  SUBCASE("an operator moves it") {
    w.direct(directive_kind::move, "vip", config::role::stopped, "n1");
    CHECK(w.at("vip") == "n1");
  }
}

TEST_CASE("an address does not start without its interface, and a start that came too early is forgotten") {
  world w(preferring_n1());
  const auto link = cluster::conditions_of(w.log.s.config().value.resources.at(0)).at(0).id;
  const auto report = [&](const char* node, bool is_missing) {
    const address::tracking_results results{{{link, is_missing ? failed : holds, "", {}, is_missing}}};
    REQUIRE(w.log.say(command::address_report{node_name{node}, w.log.session(node), results}, node) == refusal::none);
  };
  w.commit();
  w.log.start("vip", "n1");
  w.log.done("vip", "n1", command::act_end::failed, 1);
  w.log.stop("vip", "n1");
  w.log.done("vip", "n1");
  for (const auto* node : {"n1", "n2", "n3"}) report(node, true);
  CHECK(w.at("vip") == "-");
  report("n2", false);
  CHECK(w.at("vip") == "n2");
  report("n1", false);
  CHECK(w.log.s.all<cluster::failure_key>().empty());
  CHECK(w.at("vip") == "n1");
}

TEST_CASE("an address whose track fails everywhere stays, also on a node that is not preferred") {
  serving w;
  w.track("n1", failed);
  w.commit();
  w.log.stop("vip", "n1");
  w.log.done("vip", "n1");
  w.log.run("vip", "n2");
  w.track("n2", failed);
  SUBCASE("the last fit node fails") {
    w.track("n3", failed);
    CHECK(w.at("vip") == "n2");
  }
  SUBCASE("the last fit node is in standby") {
    w.direct(directive_kind::standby, "n3");
    CHECK(w.at("vip") == "n2");
  }
  SUBCASE("an operator can still move it") {
    w.track("n3", failed);
    w.direct(directive_kind::move, "vip", config::role::stopped, "n3");
    CHECK(w.at("vip") == "n3");
  }
  SUBCASE("it starts elsewhere when its node is lost") {
    w.track("n3", failed);
    w.log.lose("n2");
    CHECK(w.at("vip") == "n1");
  }
}

TEST_CASE("an address does not move to a node whose track has begun to fail too") {
  serving w;
  w.track("n1", falling);
  CHECK(w.at("vip") == "n1");
  w.track("n2", falling);
  w.track("n3", falling);
  w.track("n1", failed);
  CHECK(w.at("vip") == "n1");
  w.track("n3", holds);
  CHECK(w.at("vip") == "n3");
}

TEST_CASE("a changed track moves no address before its holder has a result") {
  serving w;
  auto next = preferring_n1();
  next.resources[0].tracks = {http_track("http://b/")};
  REQUIRE(reconfigure(w.log, next) == refusal::none);
  w.track("n3", holds);
  CHECK(w.at("vip") == "n1");
  CHECK(w.why("vip").nodes[1].drawbacks == std::vector<std::string>{"track http://b/ has no result yet"});
  w.track("n1", failed);
  CHECK(w.at("vip") == "n3");
}

TEST_CASE("the weight of a track competes with locations, and never forbids a node") {
  for (const std::int32_t weight : {20, -20, 200, -200}) {
    CAPTURE(weight);
    serving w(preferring_n1(weight));
    w.track("n1", failed);
    CHECK(w.at("vip") == (std::abs(weight) > 50 ? "n2" : "n1"));
    w.track("n2", failed);
    w.track("n3", failed);
    CHECK(w.at("vip") == "n1");
  }
}

TEST_CASE("a failed track or an expired lease also moves what must be with the address") {
  auto c = preferring_n1();
  c.resources.insert(c.resources.begin(), plain("db"));
  c.locations = {prefers("db", "n1", 100), prefers("db", "n2", 50)};
  for (const int tie : {0, 1, 2}) {
    CAPTURE(tie);
    auto tied = c;
    if (tie == 0) tied.groups = {group("both", {"db", "vip"})};
    if (tie == 1) tied.colocations = {with("vip", "db")};
    if (tie == 2) tied.colocations = {with("db", "vip")};
    serving w(tied);
    w.track("n1", failed);
    CHECK(w.places("db vip") == "n2, n2");
    w.track("n1", holds);
    for (const auto* voter : {"n2", "n3"}) REQUIRE(report_lapse(w.log, voter, "n1") == refusal::none);
    CHECK(w.places("db vip") == "n2, n2");
  }
}

TEST_CASE("the incremental placement follows tracking results and expired leases") {
  serving w;
  standing_placement places;
  const auto next = [&] {
    places.note({w.log.s.index(), w.log.s.now(), cluster::changes_of(w.log.s, w.log.last.touched), {}});
    const auto news = places.place(w.log.s);
    return news.empty() ? "unchanged" : world::text(news.front().places);
  };
  CHECK(next() == "unchanged");
  SUBCASE("track") {
    w.track("n1", failed);
  }
  SUBCASE("lease") {
    for (const auto* voter : {"n2", "n3"}) REQUIRE(report_lapse(w.log, voter, "n1") == refusal::none);
    CHECK(w.why("vip").nodes[0].out == ruled_out::by_score);
  }
  CHECK(next() == "n2");
}

} // namespace troupe::scheduler::address_facts_test
