#include "actors/tracking/tracker.hpp"

#include "actors/cluster/testing/tracking.hpp"

#include <doctest/doctest.h>

namespace troupe::tracking::tracker_test {

using namespace std::chrono_literals;
using agents::address::link_state;
using cluster::test::http_track;
using enum address::verdict;

std::vector<cluster::address_condition> conditions_for(std::vector<config::track> tracks) {
  return cluster::conditions_of(cluster::test::tracked_address("vip", "10.0.0.200/24", std::move(tracks)));
}

struct bench {
  std::vector<cluster::address_condition> conditions = conditions_for({http_track()});
  tracker core;
  instant now{100s};

  void begin(const address::tracking_results& logged = {}) { core.configure(conditions, logged, now); }
  [[nodiscard]] std::optional<address::condition_result> reported(std::size_t condition) const {
    for (const auto& each : core.results(now).conditions)
      if (each.id == conditions[condition].id) return each;
    return std::nullopt;
  }
  address::verdict check(const std::optional<std::string>& failure) {
    const auto due = core.start_checks(now);
    REQUIRE(due.size() == 1);
    core.check_ended(due[0].id, failure);
    now += 1s;
    return reported(1).value().is;
  }
  void inspect(agents::address::link_status own, std::vector<agents::address::link_status> others = {}) {
    REQUIRE(core.start_inspection(now).has_value());
    core.inspection_ended(agents::address::survey{{{false, std::move(own)}}, std::move(others)}, now);
  }
};

TEST_CASE("the first result of a track counts at once, and later ones after fall and rise") {
  bench b;
  b.begin();
  CHECK(b.check("first") == failed);
  CHECK(b.check({}) == rising);
  CHECK(b.check("second") == failed);
  CHECK(b.reported(1)->cause == "first");
  CHECK(b.check({}) == rising);
  CHECK(b.check({}) == holds);
  CHECK(b.reported(1)->cause.empty());
  CHECK(b.check("third") == falling);
  CHECK(b.check({}) == holds);
  CHECK(b.check("fourth") == falling);
  CHECK(b.check("fifth") == failed);
  CHECK(b.reported(1)->cause == "fifth");
}

TEST_CASE("a restarted tracker continues from the logged result") {
  bench b;
  const address::tracking_results logged{{{b.conditions[1].id, holds}}};
  b.begin(logged);
  CHECK(b.core.results(b.now) == logged);
  CHECK(b.check("refused") == falling);
}

TEST_CASE("a slow first check is reported as unknown, and is not started twice") {
  bench b;
  b.begin();
  b.inspect({"eth0", link_state::up});
  REQUIRE(b.core.start_checks(b.now).size() == 1);
  CHECK(!b.reported(1));
  CHECK(b.core.next_deadline(b.now) == b.now + max_first_result_wait);
  b.now += max_first_result_wait;
  CHECK(b.reported(1).value().is == unknown);
  CHECK(b.core.start_checks(b.now).empty());
  CHECK(!b.core.next_deadline(b.now));
}

TEST_CASE("identical tracks run once, and only a limited number runs at a time") {
  bench b;
  b.conditions = conditions_for({http_track("http://a/"), http_track("http://a/", 10)});
  b.begin();
  const auto first = b.core.start_checks(b.now);
  REQUIRE(first.size() == 1);

  b.conditions.clear();
  for (std::size_t i = 0; i < max_running_checks; ++i)
    b.conditions.push_back(conditions_for({http_track(("http://b/" + std::to_string(i)).c_str())}).back());
  b.begin();
  CHECK(b.core.start_checks(b.now).size() == max_running_checks - 1);
  b.core.check_ended(first[0].id, "it was removed meanwhile");
  CHECK(b.core.results(b.now).conditions.empty());
  CHECK(b.core.start_checks(b.now).size() == 1);
}

TEST_CASE("a change of carrier counts at once, and a failed inspection changes nothing") {
  bench b;
  config::track uplink;
  uplink.interface = "eth1";
  b.conditions = conditions_for({uplink});
  b.begin();
  b.inspect({"eth0", link_state::up}, {{"eth1", link_state::up}});
  CHECK(b.reported(0).value().is == holds);
  CHECK(!b.core.start_inspection(b.now));

  b.core.links_changed();
  b.inspect({"eth0", link_state::no_carrier}, {{"", link_state::missing}});
  CHECK(b.reported(0) == address::condition_result{b.conditions[0].id, failed, "interface eth0 has no carrier"});
  CHECK(b.reported(1) == address::condition_result{b.conditions[1].id, failed, "interface eth1 does not exist"});

  b.core.links_changed();
  REQUIRE(b.core.start_inspection(b.now).has_value());
  b.core.inspection_ended(failure("netlink"), b.now);
  CHECK(b.reported(0).value().is == failed);
  CHECK(b.core.next_deadline(b.now) == b.now + inspection_retry);
}

TEST_CASE("of an IPaddr2 resource only a lost carrier is reported") {
  bench b;
  auto r = cluster::test::tracked_address("vip", "10.0.0.200");
  r.agent = {"ocf", "heartbeat", "IPaddr2"};
  b.conditions = cluster::conditions_of(r);
  b.begin();
  b.now += max_first_result_wait;
  b.core.inspection_unsupported();
  CHECK(!b.reported(0));
  for (const auto state : {link_state::missing, link_state::no_carrier, link_state::up}) {
    b.core.links_changed();
    b.inspect({"eth0", state});
    CHECK(b.reported(0).has_value() == (state == link_state::no_carrier));
  }
}

TEST_CASE("a failure is kept with its last good and first failed test, until the log has it") {
  bench b;
  b.begin();
  for (const bool fails : {false, false, true, true, false, false})
    b.check(fails ? std::optional("refused") : std::nullopt);
  const auto report = [&] {
    auto out = b.core.results(b.now);
    b.core.add_spells(out, b.now, stamp{1006s});
    return out;
  };
  const auto spells = [&] {
    const auto all = report();
    return std::ranges::find(all.conditions, b.conditions[1].id, &address::condition_result::id)->spells;
  };
  CHECK(spells() == std::vector<address::failed_spell>{{stamp{1001s}, stamp{1002s}, stamp{1004s}}});
  b.core.spells_sent(report());
  CHECK(spells().size() == 1);
  b.core.spells_accepted();
  CHECK(spells().empty());
}

TEST_CASE("a failure that the log does not have continues after a restart") {
  bench first, second;
  first.begin();
  for (const bool fails : {false, true, true}) first.check(fails ? std::optional("refused") : std::nullopt);
  const auto text = first.core.saved_spells(first.now, stamp{1003s});
  CHECK(first.core.saved_spells(first.now + 1500us, stamp{1003s}) == text);
  second.core.restore_spells(text + "damaged", second.now, stamp{1020s});
  second.begin();
  for (const bool fails : {true, false}) second.check(fails ? std::optional("refused") : std::nullopt);
  auto report = second.core.results(second.now);
  second.core.add_spells(report, second.now, stamp{1022s});
  CHECK(std::ranges::find(report.conditions, second.conditions[1].id, &address::condition_result::id)->spells ==
        std::vector<address::failed_spell>{{stamp{1000s}, stamp{1001s}, stamp{1021s}}});
  second.core.spells_sent(report);
  second.core.spells_accepted();
  CHECK(second.core.saved_spells(second.now, stamp{1022s}).empty());
}

} // namespace troupe::tracking::tracker_test
