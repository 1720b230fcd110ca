// A service that hangs is killed before its agent is asked to do anything with it.
#include "actors/resource/bench.hpp"

#include <doctest/doctest.h>

namespace troupe::resource_hang_test {

using namespace resource;
using namespace resource::test;
using config::role;

config::monitor bearing(std::optional<std::uint32_t> timeouts) {
  auto m = monitor_every(10s);
  m.tolerate_timeouts = timeouts;
  return m;
}

struct primary : bench {
  explicit primary(const config::monitor& m, bool maintained = false) {
    how = blueprint_of(definition_of("db", {m}));
    how.copies = cluster::allowance{3, 1, 1, 1};
    how.notify = true;
    w.how = how;
    w.held = true;
    w.watch = upkeep{role::promoted, true, maintained};
    want();
  }
  void monitor_ends(const agents::outcome& o) {
    REQUIRE(after(10s) == "turn? monitor");
    turn(urgency::monitor);
    ends(o);
  }
  std::string demotion_begins() {
    act(21, action::demote);
    return turn();
  }
};

TEST_CASE("what hangs is killed once, and then demoted as one that has crashed") {
  primary b(bearing(0));
  b.monitor_ends(timed_out());
  CHECK(b.runs(role::promoted, false).empty()); // not before the cluster wants something of it
  CHECK(b.demotion_begins() == "kill db");
  CHECK(b.ends(exit_of(0)) == "turn back; turn? act");
  CHECK(b.turn() == "run 21 demote");
}

TEST_CASE("a notice waits neither for what hangs, nor for the next monitor of it") {
  primary b(bearing(0));
  b.monitor_ends(timed_out());
  b.runs(role::promoted, false);
  CHECK(b.after(1s) == "turn? monitor");
  CHECK(b.turn(urgency::monitor) == "run monitor-7.1.2 monitor");
  CHECK(b.round(20, command::notice_stage::before, action::demote) == "end monitor-7.1.2");
  CHECK(b.ends(exit_of(0)) == "turn back; turn? notice");
  CHECK(b.turn(urgency::notice) == "kill db");
  CHECK(b.ends(exit_of(0)) == "turn back; turn? notice");
  CHECK(b.turn(urgency::notice) == "run notice-7.1.3 notify");
}

TEST_CASE("what hangs is killed also where a failure is to cost only its role") {
  auto m = bearing(0);
  m.on_fail = config::consequence::demote;
  primary b(m);
  b.monitor_ends(timed_out());
  CHECK(b.demotion_begins() == "kill db");
}

TEST_CASE("nothing is killed that is not known to hang") {
  auto m = bearing(0);
  std::vector<agents::outcome> monitors{timed_out()};
  bool maintained = false;
  SUBCASE("nobody has said how many time-outs are a hang") {
    m = bearing({}), monitors.resize(3, timed_out());
  }
  SUBCASE("one is borne") {
    m = bearing(1);
  }
  SUBCASE("it has failed, and says so") {
    monitors = {exit_of(1)};
  }
  SUBCASE("its agent could not be run") {
    monitors = {agents::not_started{8, "Exec format error"}};
  }
  SUBCASE("it has answered since") {
    monitors.emplace_back(exit_of(8));
  }
  SUBCASE("nobody is to touch it") {
    m.on_fail = config::consequence::block;
  }
  SUBCASE("in maintenance") {
    maintained = true;
  }
  primary b(m, maintained);
  for (auto& o : monitors) b.monitor_ends(o);
  auto next = b.demotion_begins();
  if (next.starts_with("run pulse-")) b.ends(exit_of(8)), next = b.turn();
  CHECK(next == "run 21 demote");
}

TEST_CASE("what has begun to hang since its last monitor is found before a notice or an act waits for it") {
  primary b(bearing(0));
  b.monitor_ends(exit_of(8));
  SUBCASE("an act") {
    CHECK(b.demotion_begins() == "run pulse-7.1.2 monitor");
    CHECK(b.ends(timed_out()) == "turn back; turn? act");
    CHECK(b.turn() == "kill db");
    b.ends(exit_of(0));
    CHECK(b.turn() == "run 21 demote");
  }
  SUBCASE("a notice") {
    b.round(20, command::notice_stage::before, action::stop);
    CHECK(b.turn(urgency::notice) == "run pulse-7.1.2 monitor");
    b.ends(timed_out());
    CHECK(b.turn(urgency::notice) == "kill db");
  }
  SUBCASE("whatever it answers is told to nobody, and is enough for what follows") {
    b.round(20, command::notice_stage::before, action::demote);
    b.turn(urgency::notice);
    CHECK(b.ends(exit_of(1)) == "turn back; turn? notice");
    CHECK(b.turn(urgency::notice) == "run notice-7.1.3 notify");
    b.ends(exit_of(0));
    CHECK(b.demotion_begins() == "run 21 demote");
  }
}

TEST_CASE("the exit of a hung service is no sign that it served until then") {
  primary b(bearing(0));
  b.monitor_ends(exit_of(8));
  auto last_sign = b.now;
  b.now += 2s;
  b.round(20, command::notice_stage::after, action::start);
  REQUIRE(b.turn(urgency::notice) == "run pulse-7.1.2 monitor");
  const auto began = b.now;
  b.now += 40s;
  SUBCASE("it is killed because the monitor before a notification has timed out") {
    b.ends(timed_out());
    REQUIRE(b.turn(urgency::notice) == "kill db");
    b.process_ends(agents::generation::original);
    b.ends(exit_of(0));
  }
  SUBCASE("it exits after that monitor has failed") {
    b.ends(exit_of(1));
    b.process_ends(agents::generation::original);
  }
  SUBCASE("it exits while a call waits for it") {
    b.process_ends(agents::generation::original);
    b.ends(exit_of(7));
    last_sign = began;
  }
  SUBCASE("that monitor passes, and counts like any other") {
    b.ends(exit_of(8));
    last_sign = began;
  }
  REQUIRE(b.turn(urgency::notice) == "run notice-7.1.3 notify");
  b.ends(exit_of(0));
  REQUIRE(b.turn(urgency::monitor) == "run monitor-7.1.4 monitor");
  REQUIRE(b.ends(exit_of(7)).starts_with("monitored failed 7"));
  CHECK(b.last_served_until == last_sign);
}

} // namespace troupe::resource_hang_test
