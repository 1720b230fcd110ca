#include "actors/watchdog/guard.hpp"

#include "actors/cluster/testing/script.hpp"

#include <doctest/doctest.h>

namespace troupe::watchdog_test {

using namespace std::chrono_literals;
using watchdog::guard;

// "redis" accepts a watchdog's word, "db" does not. tolerate is 2 s.
struct scene {
  scene()
    : s([] {
      auto c = cluster::test::three_nodes();
      c.resources[1].accepts.insert(config::proof_kind::watchdog);
      return c;
    }()) {
    s.assemble();
    CHECK(core.whole(now, s.s).empty());                                             // no session yet
    CHECK(core.session_is(now, s.session("n1")) == guard::outputs{guard::disarm{}}); // what an earlier life left
  }
  guard::outputs look() { return core.whole(now, s.s); }
  // Armed, with a lease under way.
  void arm() {
    s.run("redis", "n1");
    CHECK(look() == guard::outputs{guard::arm{10s}});
    CHECK(core.armed(now, 10s) == guard::outputs{lease()});
  }
  guard::renew lease() const { return {{node_name{"n1"}, s.session("n1"), s.s.index(), 22500ms}}; }
  guard::renew withdrawal() const { return {{node_name{"n1"}, s.session("n1"), {}, 22500ms}}; }

  cluster::test::script s;
  guard core{node_name{"n1"}};
  instant now{100s};
};

TEST_CASE("it is armed only for what accepts it, and let go afterwards") {
  scene c;
  c.s.run("db", "n1");
  CHECK(c.look().empty());
  c.arm();
  CHECK(c.core.is_armed());
  c.s.stop("redis", "n1");
  c.s.done("redis", "n1");
  CHECK(c.look() == guard::outputs{guard::disarm{}});
}

TEST_CASE("the log feeds it, and only in time") {
  scene c;
  c.arm();
  c.now += 1s;
  CHECK(c.core.renewed(c.now, true) == guard::outputs{guard::feed{}});
  CHECK(c.core.next_deadline() == c.now + 1s); // tolerate after it was asked for
  c.now += 1s;
  CHECK(c.core.tick(c.now) == guard::outputs{c.lease()});
  c.now += 2s + 1ns;
  // Others may count from a moment two seconds ago: no food, and the next lease at once.
  CHECK(c.core.renewed(c.now, true) == guard::outputs{c.lease()});
  CHECK(c.core.renewed(c.now, false).empty());
  CHECK(c.core.is_armed());
}

TEST_CASE("after tolerate was raised beyond the device's time, it is fed as often as before") {
  scene c;
  c.arm();
  auto patient = c.s.s.config().value;
  patient.tolerate = 10s;
  patient.restart_grace = 30s;
  patient.late_margin = 60s;
  REQUIRE(c.s.operator_says(command::config_set{c.s.s.version_of(cluster::configuration_key{}), patient}) ==
          refusal::none);
  c.look();
  for (int i = 0; i < 3; ++i) {
    CHECK(c.core.renewed(c.now, true) == guard::outputs{guard::feed{}});
    auto next = c.core.next_deadline().value_or(instant{});
    CHECK(next <= c.now + 2s);
    CHECK(c.core.tick(c.now = next).size() == 1);
  }
}

TEST_CASE("cut off, it is let go when all that it guards is stopped") {
  scene c;
  c.arm();
  c.now += 2s;
  CHECK(c.core.tick(c.now) == guard::outputs{guard::look{}});
  CHECK(c.core.stopped(c.now, {{resource_name{"db"}, 0}}).empty());
  c.now += 2s;
  CHECK(c.core.tick(c.now) == guard::outputs{guard::look{}});
  CHECK(c.core.stopped(c.now, {{resource_name{"redis"}, 0}}) == guard::outputs{guard::disarm{}});
  CHECK(c.look().empty()); // the state still shows it here
  CHECK(c.core.renewed(c.now, true).empty());
  c.s.join("n1");
  CHECK(c.core.session_is(c.now, c.s.session("n1")) == guard::outputs{guard::arm{10s}});
}

TEST_CASE("a device that refuses is tried again, and one with a time of its own counts with that") {
  scene c;
  c.s.run("redis", "n1");
  CHECK(c.look() == guard::outputs{guard::arm{10s}});
  CHECK(c.core.armed(c.now, std::nullopt) == guard::outputs{guard::disarm{}});
  CHECK(c.core.next_deadline() == c.now + watchdog::arm_again);
  c.now += watchdog::arm_again;
  CHECK(c.core.tick(c.now) == guard::outputs{guard::arm{10s}});
  auto longer = c.lease();
  longer.what.lasts = 34500ms;
  CHECK(c.core.armed(c.now, 16s) == guard::outputs{longer});
}

TEST_CASE("a node that leaves lets it go, with whatever still runs there") {
  scene c;
  c.arm();
  CHECK(c.core.let_go() == guard::outputs{guard::disarm{}});
  CHECK(c.look().empty());
}

TEST_CASE("watchdog: a device that cannot be stopped is fed by timer until it is armed again") {
  scene c;
  c.core.cannot_disarm(c.now);
  for (int i = 0; i < 3; ++i) {
    c.now = c.core.next_deadline().value();
    CHECK(c.core.tick(c.now) == guard::outputs{guard::feed{}});
  }
  c.arm();
  CHECK(c.core.tick(c.now + 5s) == guard::outputs{guard::look{}});
}

TEST_CASE("watchdog: it stays armed until the withdrawal of the lease is confirmed") {
  scene c;
  c.arm();
  CHECK(c.core.withdraw_lease(c.now).empty());
  CHECK(c.core.renewed(c.now += 1s, true) == guard::outputs{guard::feed{}, c.withdrawal()});
  CHECK(c.core.renewed(c.now, false).empty());
  CHECK(c.core.let_go_if_unleased().empty());
  CHECK(c.core.tick(c.now += 1s) == guard::outputs{c.withdrawal()});
  CHECK(c.core.renewed(c.now, true) == guard::outputs{guard::feed{}, guard::disarm{}});
}

TEST_CASE("watchdog: one of two voters withdraws its lease and feeds by timer") {
  scene c;
  c.arm();
  c.core.renewed(c.now, true);
  auto three = c.s.s.constitution().voters;
  c.s.say(command::voters_elected{{three[0], three[1]}});
  c.now += 1s;
  CHECK(c.look() == guard::outputs{c.withdrawal()});
  CHECK(c.core.tick(c.now += 3s) == guard::outputs{guard::look{}});
  CHECK(c.core.renewed(c.now, true) == guard::outputs{guard::feed{}});
  CHECK(c.core.next_deadline() == c.now + 2s);
  CHECK(c.core.tick(c.now += 2s) == guard::outputs{guard::feed{}});
  c.s.say(command::voters_elected{three});
  CHECK(c.look() == guard::outputs{c.lease()});
  CHECK(c.core.tick(c.now += 3s) == guard::outputs{guard::look{}});
}

} // namespace troupe::watchdog_test
