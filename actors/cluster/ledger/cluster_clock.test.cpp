#include "actors/cluster/ledger/cluster_clock.hpp"

#include "actors/cluster/calendars.hpp"
#include "actors/cluster/ledger/status_view.hpp"
#include "actors/cluster/state_codec.hpp"
#include "actors/cluster/testing/script.hpp"

#include <doctest/doctest.h>

namespace troupe::cluster::cluster_clock_test {

using namespace test;

const instant t0{500s};
const stamp s0{1'000'000s};

TEST_CASE("cluster time goes on from the newest stamp, at the pace of the monotonic clock") {
  cluster_clock c;
  c.saw(s0, t0, false);
  CHECK(c.at(t0) == s0);
  CHECK(c.at(t0 + 1h) == s0 + 1h);
  CHECK(c.until(s0 + 10s, t0 + 4s) == 6s);
  CHECK(c.until(s0 + 10s, t0 + 11s) == 0s);
  CHECK(c.until(s0 + 10s, t0 + 9'999'999'999ns) == 1ns);
  CHECK(c.at(t0 + 10s) == s0 + 10s);
  CHECK(c.until(stamp::max(), t0 + 5s) == 24h);
  CHECK(c.until(stamp::min(), t0) == 0s);
}

TEST_CASE("who follows begins anew with each stamp, and may lose time; who leads does not fall back to its own") {
  cluster_clock c;
  c.saw(s0, t0, false);
  c.saw(s0 + 1s, t0 + 5s, false);
  CHECK(c.at(t0 + 5s) == s0 + 1s);
  c.saw(s0 + 1s, t0 + 6s, true); // made a second ago, and chosen now
  CHECK(c.at(t0 + 6s) == s0 + 2s);
  c.saw(s0 + 2h, t0 + 7s, true); // from the future: it stays
  CHECK(c.at(t0 + 8s) == s0 + 2h + 1s);
}

TEST_CASE("dates are told by the calendar of who says them") {
  auto said = [](stamp theirs, stamp expires) {
    command::command c;
    c.from.at = theirs;
    c.what = command::directive{.subject = "n1", .expires = expires};
    dates_to_cluster_time(c, stamp{7000s}, s0);
    return *std::get<command::directive>(c.what).expires;
  };
  CHECK(said(stamp{-3000s}, stamp{600s}) == s0 + 1h); // in 1969
  CHECK(said({}, stamp{7100s}) == s0 + 100s);         // by a released program: the leader's own counts
  CHECK(said(stamp{1s}, stamp::max()) == s0 + millennium);
  CHECK(said(stamp{1s}, stamp::min()) == s0 - millennium);
  command::command away{{.at = stamp{100s}}, command::detach{node_name{"n1"}, {}, stamp{400s}}};
  dates_to_cluster_time(away, {}, s0);
  CHECK(std::get<command::detach>(away.what).until == s0 + 300s);
}

command::calendars hour_ahead() {
  return {1h, {{node_name{"n2"}, -2h}, {node_name{"n3"}, 24h * 365 * 70}}};
}

TEST_CASE("people see their dates, and whose calendar is off") {
  script c;
  c.assemble();
  c.clock += 10s;
  c.operator_says(command::directive{.subject = "n3", .expires = c.clock + 30min});
  CHECK(date_of(c.s, c.clock) == c.clock);
  CHECK(c.say(hour_ahead()) == refusal::none);
  auto told = status_of(c.s);
  show_dates(told, c.s, c.clock + 10min);
  CHECK(told.now == c.clock + 1h);
  REQUIRE(told.directives.size() == 1);
  CHECK(told.directives[0].expires == c.clock + 90min);
  CHECK(told.directives[0].left == 20min);
  CHECK(told.calendars ==
        std::vector<console::calendar_line>{{node_name{"n2"}, -2h}, {node_name{"n3"}, 24h * 365 * 70}});
  CHECK(c.say(hour_ahead()) == refusal::none);
  auto back = decode_snapshot(encode_snapshot(c.s));
  REQUIRE(back);
  CHECK(back->find(calendars_key{})->value == hour_ahead());
}

TEST_CASE("a cluster that was formed by a calendar in 2150 remembers when a node died") {
  script c;
  c.clock = stamp{std::chrono::seconds{5'680'000'000}};
  c.assemble();
  c.run("db", "n1");
  c.stop("db", "n1");
  c.done("db", "n1", command::act_end::failed, 1);
  c.attempt("n1");
  c.clock += 5s;
  CHECK(c.prove("n1") == refusal::none);
  failure_key key{resource_name{"db"}, node_name{"n1"}};
  REQUIRE(c.s.find(key)->value.died_with_it == std::chrono::time_point_cast<std::chrono::seconds>(c.clock));
  auto back = decode_snapshot(encode_snapshot(c.s));
  REQUIRE(back);
  CHECK(back->find(key)->value == c.s.find(key)->value);
}

TEST_CASE("what is no comparison of calendars is refused") {
  script c;
  c.assemble();
  auto of = [&](command::calendars what) { return c.say(std::move(what)); };
  CHECK(of({millennium + 1ms, {}}) == refusal::too_large);
  CHECK(of({0ms, {{node_name{"n1"}, std::chrono::milliseconds::min()}}}) == refusal::too_large);
  CHECK(of({0ms, {{node_name{"n9"}, 2s}}}) == refusal::unknown_node);
  CHECK(of({0ms, {{node_name{"n2"}, 2s}, {node_name{"n1"}, 2s}}}) == refusal::out_of_order);
  CHECK(of({0ms, {{node_name{"n2"}, 2s}, {node_name{"n2"}, 2s}}}) == refusal::out_of_order);
}

} // namespace troupe::cluster::cluster_clock_test
