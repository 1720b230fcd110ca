#include "actors/resource/bench.hpp"

#include <doctest/doctest.h>

namespace troupe::resource::checks_test {

using namespace test;

namespace {

struct watched {
  checks core;
  instant now{100s};

  explicit watched(std::vector<config::monitor> monitors, upkeep as = {}) {
    core.begin(std::make_shared<const config::resource>(definition_of("db", std::move(monitors))), as, now);
  }
  // "", "healthy", "failed"
  std::string says(const agents::outcome& o, std::size_t monitor = 0) {
    auto told = core.answered(monitor, of_monitor(o, "agent", 20s, core.role()), now);
    return !told ? "" : told->good ? "healthy" : "failed";
  }
};

} // namespace

TEST_CASE("failures in a row are borne as often as configured") {
  watched w({monitor_every(10s, 2)});
  CHECK(w.says(exit_of(1)) == "");
  CHECK(w.says(exit_of(1)) == "");
  CHECK(w.says(exit_of(0)) == "");
  CHECK(w.says(exit_of(1)) == "");
  CHECK(w.says(exit_of(1)) == "");
  CHECK(w.says(exit_of(1)) == "failed");
  CHECK(w.says(exit_of(1)) == "");
  CHECK(w.says(exit_of(0)) == "healthy");
}

TEST_CASE("a new primary is monitored after a second, if its agent sets promotion scores") {
  for (const bool by_position : {false, true}) {
    auto definition = definition_of("db", {monitor_every(15s)});
    definition.promotable.emplace().by_position = by_position;
    upkeep as;
    as.role = config::role::promoted;
    checks core;
    core.begin(std::make_shared<const config::resource>(definition), as, instant{100s});
    CHECK(core.next_deadline() == instant{by_position ? 115s : 101s});
  }
}

TEST_CASE("an instance is stable when a monitor has passed ten seconds after its start") {
  for (const duration interval : {3s, 10s, 3600s}) {
    watched w({monitor_every(interval)});
    const auto began = w.now;
    while (w.core.prove_stability(w.now) == stability::pending) {
      w.now = w.core.next_deadline().value();
      w.says(exit_of(0));
    }
    CHECK(w.now == began + 10s);
    CHECK(w.core.next_deadline() == w.now + interval);
  }
}

TEST_CASE("stability is lost by a tolerated failure, a crash or a new role") {
  watched w({monitor_every(1h, 2)});
  w.now += 1h;
  w.says(exit_of(0));
  REQUIRE(w.core.prove_stability(w.now) == stability::proven);
  auto next = w.now + 10s;
  SUBCASE("failure") {
    w.says(exit_of(1));
  }
  SUBCASE("crash") {
    w.core.process_ended(agents::generation::original, w.now);
    next = w.now;
  }
  SUBCASE("role") {
    w.core.begin(std::make_shared<const config::resource>(*w.core.definition()), {config::role::promoted}, w.now);
  }
  CHECK(w.core.prove_stability(w.now) == stability::pending);
  CHECK(w.core.next_deadline() == next);
}

TEST_CASE("an instance without a monitor needs a probe after that time") {
  watched w({});
  CHECK(w.core.prove_stability(w.now + 9s) == stability::pending);
  CHECK(w.core.prove_stability(w.now + 10s) == stability::unmonitored);
}

TEST_CASE("in maintenance, a failed monitor reports each new exit code") {
  for (const bool maintained : {true, false}) {
    watched w({monitor_every(10s, 0)}, {.maintained = maintained});
    CHECK(w.says(exit_of(7)) == "failed");
    CHECK(w.says(exit_of(7)) == "");
    CHECK(w.says(exit_of(8)) == (maintained ? "failed" : ""));
    CHECK(w.says(exit_of(8)) == "");
  }
}

TEST_CASE("a monitor is overdue from a tolerated timeout until it answers or fails") {
  const agents::outcome timeout = agents::exited{1, true, "", ""};
  watched w({monitor_every(10s, 0)});
  CHECK(w.says(timeout) == "");
  CHECK(w.core.is_overdue());
  w.says(exit_of(0));
  CHECK_FALSE(w.core.is_overdue());
  w.says(timeout);
  CHECK(w.says(timeout) == "failed");
  CHECK_FALSE(w.core.is_overdue());
}

TEST_CASE("a monitor that failed in maintenance runs when it ends, and its failures still count") {
  auto definition = std::make_shared<const config::resource>(definition_of("db", {monitor_every(1h, 1)}));
  watched w({});
  w.core.begin(definition, {.maintained = true}, w.now);
  w.says(exit_of(7));
  REQUIRE(w.says(exit_of(7)) == "failed");
  w.core.begin(definition, {}, w.now);
  CHECK(w.core.next_deadline() == w.now);
  SUBCASE("still down") { CHECK(w.says(exit_of(7)) == "failed"); }
  SUBCASE("started by hand") { CHECK(w.says(exit_of(0)) == "healthy"); } // this ends its outage
  CHECK(w.core.next_deadline() == w.now + 1h);
}

TEST_CASE("a resource that failed in maintenance is checked when it ends, also after a configuration change") {
  watched w({monitor_every(1h)}, {.maintained = true});
  REQUIRE(w.says(exit_of(7)) == "failed");
  auto changed = std::make_shared<const config::resource>(definition_of("db", {monitor_every(2h)}));
  w.core.begin(changed, {.healthy = false, .maintained = true}, w.now);
  w.core.begin(changed, {}, w.now);
  CHECK(w.core.next_deadline() == w.now);
  CHECK(w.says(exit_of(0)) == "healthy");
}

TEST_CASE("a recovery is reported if maintenance began before the log had the failure") {
  const auto definition = std::make_shared<const config::resource>(definition_of("db", {monitor_every(10s, 0)}));
  watched w({});
  w.core.begin(definition, {}, w.now);
  REQUIRE(w.says(exit_of(1)) == "failed");
  w.core.begin(definition, {.healthy = true, .maintained = true}, w.now);
  CHECK(w.says(exit_of(0)) == "healthy");
}

TEST_CASE("one monitor without an answer says nothing about the service, two in a row do") {
  watched w({monitor_every(10s)});
  CHECK(w.says(timed_out()) == "");
  CHECK(w.says(exit_of(0)) == "");
  CHECK(w.says(timed_out()) == "");
  CHECK(w.says(agents::not_started{11, "no process"}) == "failed");
}

TEST_CASE("how many monitors without an answer are borne can be said; the next one follows soon") {
  auto hasty = monitor_every(10s);
  hasty.tolerate_timeouts = 0;
  watched w({hasty});
  CHECK(w.says(timed_out()) == "failed");
  auto patient = monitor_every(10s);
  patient.tolerate_timeouts = 2;
  watched v({patient});
  CHECK(v.says(timed_out()) == "");
  CHECK(v.core.next_deadline() == v.now + after_silence);
  CHECK(v.says(timed_out()) == "");
  CHECK(v.says(timed_out()) == "failed");
  CHECK(v.says(exit_of(0)) == "healthy");
  CHECK(v.core.next_deadline() == v.now + 10s);
}

TEST_CASE("when a process ends, a monitor is due at once; one that goes on ending costs no storm of them") {
  watched w({monitor_every(60s), monitor_every(300s)});
  CHECK(w.core.wants_to_hear_of() == checks::ends::all);
  w.core.process_ended(agents::generation::later, w.now);
  CHECK(w.core.due(w.now) == 0u);
  CHECK(w.core.wants_to_hear_of() == checks::ends::none);
  CHECK(w.says(exit_of(0)) == "");
  int looked = 0;
  auto end = w.now + 1h;
  while (w.now < end) { // a worker dies every 100 ms
    w.now += 100ms;
    if (w.core.wants_to_hear_of() == checks::ends::all) w.core.process_ended(agents::generation::later, w.now);
    while (w.core.due(w.now) == 0u) ++looked, w.says(exit_of(0));
    if (w.core.due(w.now)) w.says(exit_of(0), 1);
  }
  CHECK(looked >= 60);
  CHECK(looked < 70);
  w.now += 20min;
  w.core.process_ended(agents::generation::later, w.now); // after a quiet time at once again
  CHECK(w.core.due(w.now) == 0u);
}

TEST_CASE("an answer after a silent one counts at once") {
  watched w({monitor_every(10s)});
  CHECK(w.says(timed_out()) == "");
  CHECK(w.says(exit_of(7)) == "failed");
}

TEST_CASE("healthy again only when every monitor says so") {
  watched w({monitor_every(10s), monitor_every(60s)});
  CHECK(w.says(exit_of(1), 1) == "failed");
  CHECK(w.says(exit_of(0), 0) == "");
  CHECK(w.says(exit_of(0), 1) == "healthy");
}

TEST_CASE("begun with something unhealthy: one good answer of several monitors is not enough") {
  watched w({monitor_every(10s), monitor_every(60s)}, {config::role::started, false});
  CHECK(w.says(exit_of(0), 0) == "");
  CHECK(w.says(exit_of(0), 1) == "healthy");
}

TEST_CASE("the longest overdue one is first; each by its own interval") {
  watched w({monitor_every(10s), monitor_every(15s)});
  CHECK_FALSE(w.core.due(w.now + 9s));
  CHECK(w.core.due(w.now + 20s) == 0u);
  w.now += 20s;
  w.says(exit_of(0), 0);
  CHECK(w.core.due(w.now) == 1u);
  w.says(exit_of(0), 1);
  CHECK(w.core.next_deadline() == w.now + 10s);
}

TEST_CASE("monitors of another role do not recur") {
  auto promoted = monitor_every(5s);
  promoted.only_in = config::role::promoted;
  watched started({promoted, monitor_every(10s)});
  CHECK(started.core.due(started.now + 1h) == 1u);
  watched leading({promoted, monitor_every(10s)}, {config::role::promoted, true});
  CHECK(leading.core.due(leading.now + 5s) == 0u);
}

TEST_CASE("promoted where it must not be, and the reverse, are failures") {
  watched started({monitor_every(10s)});
  CHECK(started.says(exit_of(8)) == "failed");
  watched promoted({monitor_every(10s)}, {config::role::promoted, true});
  CHECK(promoted.says(exit_of(8)) == "");
  CHECK(promoted.says(exit_of(191)) == "");
  CHECK(promoted.says(exit_of(0)) == "failed");
}

} // namespace troupe::resource::checks_test
