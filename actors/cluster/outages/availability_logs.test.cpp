#include "actors/cluster/outages/availability_logs.hpp"

#include "actors/cluster/state_codec.hpp"
#include "actors/cluster/testing/outage_site.hpp"

namespace troupe::outages_test {

using std::chrono::days;

struct reporting_site : site {
  reporting_site()
    : site(shop(false)) {}

  void fail_for(const char* resource, stamp::duration time) {
    crash(resource, "n1");
    pass(time);
    halt(resource, "n1");
    run(resource, "n1");
  }
  [[nodiscard]] outages::availability_line line(const char* subject, stamp::duration period) const {
    const auto today = date_of(s, clock);
    const auto all = outage_rules::availability_report(s, {subject}, today - period, today, clock);
    REQUIRE(all.size() == 1);
    return all.front();
  }
};

TEST_CASE("availability: a group is down while one of its members is, and no second counts twice") {
  reporting_site c;
  c.crash("db", "n1");
  c.pass(5s);
  c.halt("app", "n1");
  c.halt("db", "n1");
  c.pass(5s);
  c.run("db", "n1");
  c.pass(5s);
  CHECK(c.line("web", 1h).sum.unplanned == 15s); // so far
  c.run("app", "n1");
  c.pass(10min);
  c.halt("app", "n1");
  c.pass(2s);
  c.run("app", "n1");
  CHECK(c.line("web", 1h).sum == outages::day_totals{.unplanned = 15s, .planned = 2s, .outages = 2, .longest = 15s});
  CHECK(c.line("web", 2s + 10min + 4s).sum.unplanned == 4s);
}

TEST_CASE("availability: the time before the first start, and a requested stop, do not count") {
  reporting_site c;
  CHECK(c.line("solo", days{30}).counted() == 0s);
  c.run("solo", "n1");
  const auto first = c.clock;
  c.pass(1h);
  c.request(directive_kind::target_role, "solo", config::role::stopped);
  c.halt("solo", "n1");
  c.pass(3h);
  const auto line = c.line("solo", days{30});
  CHECK(line.from == first);
  CHECK(line.counted() == 1h);
  CHECK(line.sum == outages::day_totals{.stopped = 3h});
}

TEST_CASE("availability: it stays right for 13 months, after the records have been dropped") {
  reporting_site c;
  c.pass(days{1} - (c.clock - std::chrono::floor<days>(c.clock)));
  for (int day = 0; day < 450; ++day) {
    c.pass(12h);
    c.fail_for("app", 7s);
    c.pass(12h - 7s);
  }
  CHECK(c.all().size() == outages::max_kept);
  for (const unsigned period : {1U, 30U, 395U})
    CHECK(c.line("web", days{period}).sum ==
          outages::day_totals{.unplanned = period * 7s, .outages = period, .longest = 7s});
  CHECK(c.line("web", days{450}).counted() == outages::kept_days);
  CHECK(c.s.find(availability_log_key{"web"})->value.days.size() <= outages::kept_days.count());
  CHECK(decode_snapshot(encode_snapshot(c.s))->content() == c.s.content());
}

TEST_CASE("availability: an outage over midnight counts once, and its downtime on both days") {
  reporting_site c;
  c.pass(days{1} - (c.clock - std::chrono::floor<days>(c.clock)) - 10s);
  c.fail_for("app", 30s);
  const auto line = c.line("web", 1h);
  REQUIRE(line.days.size() == 2);
  CHECK(line.days[0].unplanned == 10s);
  CHECK(line.days[1].unplanned == 20s);
  CHECK(line.sum == outages::day_totals{.unplanned = 30s, .outages = 1, .longest = 30s});
}

TEST_CASE("availability: a power cut counts, although cluster time stood still") {
  reporting_site c;
  c.lack_quorum(95s, true);
  for (const auto* name : {"n1", "n2", "n3"}) c.boot(name, 2, c.clock - 95s);
  for (const auto* resource : {"db", "app"}) c.run(resource, "n1");
  CHECK(c.line("web", 1h).sum.unplanned == 95s);
}

} // namespace troupe::outages_test
