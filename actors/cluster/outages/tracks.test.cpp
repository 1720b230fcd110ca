// Outages of an address whose track fails.
#include "actors/cluster/testing/outage_site.hpp"
#include "actors/cluster/testing/tracking.hpp"

namespace troupe::outages_test {

struct tracked_site : site {
  explicit tracked_site(std::int32_t weight)
    : site([&] {
      auto c = shop();
      c.resources.back().tracks = {test::http_track("http://a/", weight)};
      return c;
    }()) {
    run("vip", "n1");
    pass(1min);
  }
  void track(address::verdict is, std::vector<address::failed_spell> spells = {}) {
    const auto id = conditions_of(s.config().value.resources.back()).back().id;
    const address::tracking_results results{
        {{id, is, is == address::verdict::failed ? "refused" : "", std::move(spells)}}};
    REQUIRE(say(command::address_report{node_name{"n1"}, session("n1"), results}) == refusal::none);
  }
};

TEST_CASE("outages: a failed track is downtime from its last good test, although the address stays") {
  tracked_site c(0);
  c.track(address::verdict::holds);
  c.pass(1min);
  const address::failed_spell spell{c.clock - 2s, c.clock - 1s};
  c.track(address::verdict::failed, {spell});
  CHECK(c.notices() == words{"began 1"});
  c.pass(43s);
  c.track(address::verdict::rising);
  c.pass(1min);
  CHECK(outages::downtime_text(c.only()) == "down 44s to 45s");
  CHECK(outages::story_text(c.only().what).starts_with("the link or a track of vip failed on n1: refused"));
}

TEST_CASE("outages: a late report of a track extends the outage that it belongs to, and not the latest one") {
  tracked_site c(0);
  c.track(address::verdict::holds);
  c.pass(1min);
  const auto silent_from = c.clock;
  c.pass(4s);
  c.silence("n1", 4s);
  c.fence("n1");
  c.pass(1s);
  for (const auto* resource : {"db", "app", "vip"}) c.run(resource, "n2");
  c.pass(10s);
  c.crash("vip", "n2");
  c.halt("vip", "n2");
  c.pass(2s);
  SUBCASE("which is over") {
    c.run("vip", "n2");
  }
  SUBCASE("which is in progress") {}
  const auto second = c.s.find(outage_key{2})->value;
  c.boot("n1", 2);
  c.track(address::verdict::holds, {{silent_from - 1s, silent_from, c.clock}});
  CHECK(c.s.find(outage_key{1})->value.downtime == 6s);
  CHECK(c.s.find(outage_key{2})->value.began == second.began);
  CHECK(c.s.find(outage_key{2})->value.relapses == 0);
  CHECK(c.of("vip").unplanned == outages::totals{2, 8s});
}

TEST_CASE("outages: an address that nobody holds is certainly down without quorum") {
  tracked_site c(0);
  c.track(address::verdict::holds);
  c.halt("vip", "n1");
  c.lack_quorum(1min);
  CHECK(c.only().least_downtime() == 1min);
}

TEST_CASE("outages: a track that has never passed is no downtime") {
  tracked_site c(0);
  c.track(address::verdict::failed, {{{}, c.clock}});
  CHECK(c.all().empty());
}

TEST_CASE("outages: a weighted track is downtime only if the address moves") {
  tracked_site c(-10);
  c.track(address::verdict::holds);
  c.pass(1min);
  c.track(address::verdict::failed, {{c.clock - 2s, c.clock - 1s}});
  CHECK(c.all().empty());
  c.stop_for({cause_kind::address_unfit, node_name{"n1"}, resource_name{"vip"}}, "vip", "n1");
  c.done("vip", "n1");
  c.run("vip", "n2");
  CHECK(c.of("vip").unplanned == outages::totals{1, 2s});
}

TEST_CASE("outages: a weighted track that moves the address long after its failure gives a range") {
  tracked_site c(-10);
  c.track(address::verdict::holds);
  c.pass(1min);
  c.track(address::verdict::failed, {{c.clock - 2s, c.clock - 1s}});
  c.pass(5min);
  c.stop_for({cause_kind::address_unfit, node_name{"n1"}, resource_name{"vip"}}, "vip", "n1");
  CHECK(c.only().downtime() == 5min + 2s);
  CHECK(c.only().least_downtime() == 0s);
}

TEST_CASE("outages: a track that has failed during maintenance is unplanned from its end on") {
  tracked_site c(0);
  c.track(address::verdict::holds);
  c.request(directive_kind::maintenance, "vip");
  c.pass(1min);
  c.track(address::verdict::failed, {{c.clock, c.clock}});
  c.pass(5s);
  REQUIRE(c.operator_says(command::directive{directive_kind::maintenance, "vip", true}) == refusal::none);
  c.pass(30s);
  CHECK(c.of("vip").planned == outages::totals{1, 5s});
  CHECK(c.of("vip").unplanned == outages::totals{1, 30s});
}

TEST_CASE("outages: an edit of a failed track does not end its outage") {
  tracked_site c(0);
  c.track(address::verdict::holds);
  c.pass(1min);
  c.track(address::verdict::failed, {{c.clock, c.clock}});
  c.pass(5s);
  auto edited = c.s.config().value;
  std::ranges::find(edited.resources, resource_name{"vip"}, &config::resource::name)->tracks.at(0).timeout += 1s;
  REQUIRE(c.operator_says(command::config_set{c.s.version_of(configuration_key{}), edited}) == refusal::none);
  c.pass(1s);
  c.track(address::verdict::failed, {{{}, c.clock}});
  c.pass(10s);
  c.track(address::verdict::holds);
  c.pass(1min);
  CHECK(c.only().downtime() == 16s);
}

} // namespace troupe::outages_test
