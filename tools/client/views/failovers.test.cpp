#include "tools/client/views/failovers.hpp"

#include "actors/history/describe.hpp"

#include <doctest/doctest.h>

namespace troupe::failovers_test {

using namespace troupe::command;
using std::chrono::milliseconds;
using how = cli::failover_step::how;

// Events as a daemon makes them of commands.
struct story {
  std::deque<console::event> events;
  history::command_context context; // of the next command

  log_index add(int at, body what, std::vector<log_index> causes = {}) {
    log_index index{events.size() + 1};
    troupe::command::command c;
    c.from.at = stamp{milliseconds{at}};
    c.from.by.node = node_name{"n2"};
    c.from.causes = std::move(causes);
    c.what = std::move(what);
    auto e = history::event_of(index, c, refusal::none, std::exchange(context, {}));
    link_results(e, events);
    events.push_back(e);
    return index;
  }
};

const node_name n1{"n1"}, n2{"n2"}, n3{"n3"};
const resource_name db{"db"}, site{"site"};

body started(const resource_name& r, log_index act, act_end end = act_end::ok) {
  return report{n1, {}, 1, {act_done{r, 0, act, end, end == act_end::ok ? 0 : 1, ""}}};
}

TEST_CASE("a failover has its stages: silence, the proof, and what starts because of it") {
  story s;
  s.add(1'000, act{{site, 0, n1}, config::action::start, {}, {}}); // from before
  auto lost = s.add(10'000, node_lost{n3, {}, "no answer for 2.05s; n1 finds it faulty"});
  auto attempt = s.add(10'010, fence_attempt{.target = n3, .executor = n1}, {lost});
  s.add(12'000, fence_proof{n3, log_index{3}, config::proof_kind::power, attempt, ""});
  auto placed = s.add(12'005, assigned{{{db, {{n1}}}}}, {lost});
  auto start = s.add(12'010, act{{db, 0, n1}, config::action::start, {}, {}}, {placed});
  auto told = cli::failovers_of(s.events);
  REQUIRE(told.size() == 1);
  CHECK_FALSE(told[0].over);
  CHECK(cli::failover_text(told[0]) == "Failover from n3 is not complete");
  REQUIRE(told[0].steps.size() == 3);
  CHECK(told[0].steps[2].end == how::under_way);
  CHECK(told[0].steps[2].what == "starting db on n1: in progress");

  s.add(13'500, started(db, start));
  told = cli::failovers_of(s.events);
  auto at = [](int ms) { return stamp{milliseconds{ms}}; };
  CHECK(told[0].node == "n3");
  CHECK(told[0].over);
  CHECK(told[0].from == at(7'950));
  CHECK(told[0].to == at(13'500));
  CHECK(told[0].steps == std::vector<cli::failover_step>{{"n3 not responding", at(7'950), at(10'000), how::done},
                                                         {"n3 fenced", at(10'000), at(12'000), how::done},
                                                         {"db started on n1", at(12'010), at(13'500), how::done}});
  CHECK(cli::failover_text(told[0]) == "Failover from n3: 1 resource recovered in 5.55s");

  s.add(19'000, started(db, s.add(18'000, act{{db, 0, n1}, config::action::start, {}, {}}, {placed}))); // a restart
  CHECK(cli::failovers_of(s.events)[0].to == at(13'500));

  s.add(20'000, node_lost{n2, {}, "silent"}); // it ran nothing
  const auto needed = console::events_of_failovers(s.events);
  CHECK(needed.front().index == lost);
  const auto last = console::last_failover({needed.begin(), needed.end()});
  REQUIRE(last == console::failover_summary{n3, at(7'950), at(13'500), true, 1, 0});
  CHECK(cli::last_failover_text(*last).ends_with(", from n3: 1 resource recovered in 5.55s"));
  CHECK(console::events_of_failovers({s.events.front()}).empty());
}

TEST_CASE("a start that fails is told; what comes after the node's return is another story") {
  story s;
  auto lost = s.add(1'000, node_lost{n3, {}, "no answer for 500ms"});
  auto first = s.add(1'010, act{{db, 0, n1}, config::action::start, {}, {}}, {lost});
  s.add(1'500, started(db, first, act_end::failed));
  s.add(2'000, node_joined{.node = n3});
  s.add(2'100, act{{db, 0, n3}, config::action::start, {}, {}}, {lost});
  s.add(5'000, node_lost{n1, {}, ""});
  s.add(5'001, fence_proof{n1, log_index{1}, config::proof_kind::assumed, {}, ""});
  auto told = cli::failovers_of(s.events);
  REQUIRE(told.size() == 2);
  CHECK(told[0].steps.back().what == "n1 assumed to be off without fencing");
  CHECK(cli::failover_text(told[0]) == "Failover from n1: no resource was started");
  CHECK(cli::failover_text(told[1]) == "Failover from n3: 1 resource did not start at once");
  CHECK(told[0].node == "n1"); // the newest first
  CHECK(told[1].from == stamp{milliseconds{500}});
  REQUIRE(told[1].steps.size() == 3);
  CHECK(told[1].steps[2] == cli::failover_step{"db failed to start on n1 (exit code 1)", stamp{milliseconds{1'010}},
                                               stamp{milliseconds{1'500}}, how::failed});
}

TEST_CASE("fencing that keeps failing is never shown as finished") {
  story s;
  auto fencing = [&] { return cli::failovers_of(s.events).at(0).steps.at(cli::fencing_step); };
  auto lost = s.add(1'000, node_lost{n3, {}, ""});
  CHECK(fencing().what == "n3 is not fenced");
  for (int i = 0; i < 5; ++i) {
    auto attempt = s.add(2'000 + i, fence_attempt{.target = n3, .executor = n1}, {lost});
    s.add(2'000 + i, fence_failed{n3, attempt, "boot 3 of n3 is dead (power)"});
  }
  s.add(3'000, fence_proof{n3, log_index{3}, config::proof_kind::power, {}, ""});
  s.events.back().refused = refusal::attempt_closed;
  s.add(3'001, fence_proof{n2, log_index{2}, config::proof_kind::power, {}, ""});
  CHECK(fencing().what == "Fencing n3: in progress, 5 attempts failed");
  CHECK(fencing().end == how::under_way);
  SUBCASE("the node rejoins") {
    s.add(4'000, node_joined{.node = n3});
    CHECK(fencing().what == "n3 rejoined without being fenced, 5 attempts failed");
    CHECK(fencing().end == how::failed);
  }
  SUBCASE("storage fencing succeeds") {
    s.add(4'000, fence_proof{n3, log_index{3}, config::proof_kind::storage, {}, ""});
    CHECK(fencing().end == how::done);
  }
}

TEST_CASE("a start beyond the steps that are shown keeps the failover open") {
  story s;
  auto lost = s.add(1'000, node_lost{n3, {}, ""});
  s.add(1'001, fence_proof{n3, log_index{3}, config::proof_kind::power, {}, ""});
  auto start = [&](const resource_name& r) {
    return s.add(2'000, act{{r, 0, n1}, config::action::start, {}, {}}, {lost});
  };
  for (std::size_t i = 0; i < console::max_steps; ++i) {
    const resource_name other{"r" + std::to_string(i)};
    s.add(2'000, started(other, start(other)));
  }
  auto last = start(db);
  s.add(3'000, node_joined{.node = n3});
  CHECK_FALSE(cli::failovers_of(s.events).at(0).over);
  s.add(4'000, started(db, last));
  CHECK(cli::failovers_of(s.events).at(0).over);
}

log_index expire(story& s, int at, bool clean = false) {
  s.context = {.expiry = history::lease_expiry{n3, {n1, n2}, milliseconds{2'000}, {site}}, .is_clean = clean};
  return s.add(at, address_report{n2, {}, address::lease_lapsed{n3}});
}

TEST_CASE("the expiry of a lease and the loss of its node are one failover, in either order") {
  story s;
  const auto lose = [&](bool clean) {
    s.context.is_clean = clean;
    s.add(10'010, node_lost{n3, {}, "silent", milliseconds{2'010}});
  };
  log_index expiry;
  SUBCASE("the node is never lost") {
    expiry = expire(s, 10'000);
    s.add(10'005, address_report{n3, {}, address::lease_confirmed{}});
  }
  SUBCASE("the expiry comes first") {
    expiry = expire(s, 10'000);
    lose(true);
  }
  SUBCASE("the loss comes first") {
    lose(false);
    expiry = expire(s, 10'020, true);
  }
  s.add(10'100, started(site, s.add(10'050, act{{site, 0, n1}, config::action::start, {}, {}}, {expiry})));
  const auto told = cli::failovers_of(s.events);
  REQUIRE(told.size() == 1);
  CHECK(cli::failover_text(told[0]) == "Failover from n3: 1 resource recovered in 2.1s");
  CHECK(told[0].steps.size() == 3);
  CHECK(told[0].steps[cli::fencing_step].what == "address lease of n3 expired");
}

TEST_CASE("a failover begins with the silence, also if that is long and a lease expires before the loss is logged") {
  story s;
  const auto expiry = expire(s, 10'000'000);
  s.context.is_clean = true;
  s.add(10'000'010, node_lost{n3, {}, "its power is off", milliseconds{9'000'010}});
  s.add(10'000'100, started(site, s.add(10'000'050, act{{site, 0, n1}, config::action::start, {}, {}}, {expiry})));
  const auto told = cli::failovers_of(s.events);
  REQUIRE(told.size() == 1);
  CHECK(told[0].from == stamp{milliseconds{1'000'000}});
  CHECK(told[0].steps[0].from == told[0].from);
}

TEST_CASE("a failover is not complete while other resources of the node wait for fencing") {
  story s;
  expire(s, 10'000);
  s.add(10'100, node_lost{n3, {}, "silent"});
  const auto told = cli::failovers_of(s.events);
  REQUIRE(told.size() == 1);
  CHECK_FALSE(told[0].over);
  CHECK(told[0].steps[cli::fencing_step].what == "n3 is not fenced");
}

TEST_CASE("the loss of a node that holds nothing is complete at once") {
  story s;
  s.context.is_clean = true;
  s.add(10'000, node_lost{n3, {}, "silent"});
  CHECK(cli::failovers_of(s.events).at(0).over);
}

TEST_CASE("the last failover may begin with a failed monitor") {
  using config::action;
  story s;
  const auto perform = [&](int at, action what, const node_name& node, act_end end = act_end::ok) {
    const auto request = s.add(at, act{{db, 0, node}, what, {}, {}});
    s.add(at + 500, report{node, {}, 1, {act_done{db, 0, request, end, end == act_end::ok ? 0 : 1, ""}}});
  };
  const auto last = [&] {
    const auto needed = console::events_of_failovers(s.events);
    return console::last_failover({needed.begin(), needed.end()});
  };
  s.add(1'000, report{n1, {}, 1, {monitored{db, 0, false, 7, ""}}});
  perform(2'000, action::stop, n1);
  std::optional<console::failover_summary> expected{
      {n1, stamp{milliseconds{1'000}}, stamp{milliseconds{4'500}}, true, 1, 0, db}};
  SUBCASE("a replica is promoted") {
    perform(3'000, action::start, n1, act_end::failed);
    perform(4'000, action::promote, n2);
  }
  SUBCASE("the resource starts elsewhere") {
    perform(4'000, action::start, n2);
  }
  SUBCASE("it is restarted in place, and moves later") {
    perform(3'000, action::start, n1);
    perform(4'000, action::start, n2);
    expected.reset();
  }
  SUBCASE("a replica has failed, and the primary moves later") {
    perform(3'000, action::demote, n3);
    perform(4'000, action::promote, n2);
    expected.reset();
  }
  CHECK(last() == expected);
}

} // namespace troupe::failovers_test
