#include "tools/sim/judges/user/user_judges.hpp"

#include "tools/sim/alternatives.hpp"
#include "tools/sim/judges/testing/running_cluster.hpp"
#include "tools/sim/requests/catalog.hpp"
#include "tools/sim/world.hpp"

#include <doctest/doctest.h>

namespace troupe::sim::user_judges_test {

TEST_CASE("serving: faults and requests that concern something else excuse nothing") {
  running c(it_serves);
  c.stop("db", n1);
  SUBCASE("the agent of an optional predecessor") {
    c.strike(faults::agent_fails{{}, "redis", ""});
  }
  SUBCASE("its own agent on one node") {
    c.strike(faults::agent_fails{{name_of(n3)}, "db", "start"});
  }
  SUBCASE("a fence device that nothing waits for") {
    c.strike(faults::fence_fails{});
  }
  SUBCASE("maintenance of an optional predecessor") {
    c.request({directive_kind::maintenance, "redis"});
  }
  SUBCASE("standby of one node") {
    c.request({directive_kind::standby, "n3"});
  }
  CHECK_FALSE(c.objects_after(7s));
  REQUIRE(c.objects_after(1s));
  CHECK(c.first().text.starts_with("db is down"));
}

TEST_CASE("serving: the lasting fault of one node only extends the limit") {
  running c(it_serves);
  c.stop("db", n1);
  duration limit = 57s;
  SUBCASE("a slow disk") {
    c.strike(faults::disk_slow{name_of(n3), 5s});
  }
  SUBCASE("a partition") {
    c.strike(faults::partition{{name_of(n3)}, {}});
    limit = 10s;
  }
  CHECK_FALSE(c.objects_after(limit));
  CHECK(c.objects_after(1s));
}

TEST_CASE("serving: a reason pauses the count, and does not reset it") {
  running c(it_serves);
  c.stop("db", n1);
  CHECK_FALSE(c.objects_after(5s));
  SUBCASE("maintenance") {
    c.request({directive_kind::maintenance, "db"});
    CHECK_FALSE(c.objects_after(100s));
    c.request({directive_kind::maintenance, "db", true});
  }
  SUBCASE("standby of every node") {
    for (const auto* node : {"n1", "n2", "n3"}) c.request({directive_kind::standby, node});
    CHECK_FALSE(c.objects_after(100s));
    c.request({directive_kind::standby, "n2", true});
  }
  SUBCASE("a slow start") {
    c.begins(n2, "db", "77", "start");
    CHECK_FALSE(c.objects_after(100s));
    c.ends(n2, "db", "77", "start");
  }
  SUBCASE("an agent that fails everywhere") {
    c.strike(faults::agent_fails{{}, "db", "start"}, 101s);
    CHECK_FALSE(c.objects_after(100s));
  }
  SUBCASE("no quorum, and the time to rejoin") {
    c.strike(faults::partition{}, 90s);
    CHECK_FALSE(c.objects_after(100s));
  }
  CHECK_FALSE(c.objects_after(2s));
  CHECK(c.objects_after(1s));
}

TEST_CASE("serving: a failing check is excused for one start timeout, and for another one after maintenance") {
  auto checked = fenced_cluster();
  checked.resources[0].check.emplace().tcp = "localhost:1";
  checked.resources[0].monitors.emplace_back().interval = 1s;
  running c(it_serves, checked);
  c.stop("db", n1), c.start("db", n1);
  c.truth(truth_kind::check_broken, n1, "db");
  SUBCASE("without maintenance") {}
  SUBCASE("after maintenance") {
    c.request({directive_kind::maintenance, "db"});
    CHECK_FALSE(c.objects_after(100s));
    c.request({directive_kind::maintenance, "db", true});
  }
  CHECK_FALSE(c.objects_after(checked.resources[0].start_timeout + 5s));
  CHECK(c.objects_after(5s));
}

TEST_CASE("serving: retries on a node where the start fails do not renew the limit") {
  running c(it_serves);
  c.stop("db", n1);
  c.strike(faults::agent_fails{{name_of(n1)}, "db", "start"});
  for (int second = 1; second <= 11; ++second) {
    c.begins(n1, "db", "77", "start");
    c.now += 10ms;
    c.judge->operation({c.now, n1, 1, "db", "77", "start", {}, 1});
    CHECK(c.objects_after(990ms) == (second >= 8));
  }
}

TEST_CASE("serving: a replica stands neither for the primary nor for another instance") {
  running c(it_serves);
  SUBCASE("no primary") {
    c.request({.kind = directive_kind::target_role, .subject = "redis", .role = config::role::promoted});
  }
  SUBCASE("two of three instances") {
    c.stop("redis", n3);
  }
  REQUIRE(c.objects_after(8s));
  CHECK(c.first().text.find("redis") != std::string::npos);
}

TEST_CASE("serving: a suspicion without a mass loss excuses nothing") {
  running c(it_serves);
  c.truth(truth_kind::power_off, n1);
  c.truth(truth_kind::service_stopped, n1, "db");
  const command::suspected suspicion{name_of(n1), c.log.session("n1"), false, "test"};
  c.log.say(suspicion);
  c.tell(suspicion);
  REQUIRE(c.both().world.log().is<cluster::under_suspicion>(name_of(n1)));
  CHECK(c.objects_after(20s));
}

TEST_CASE("an accepted request must take effect on the machine") {
  for (const auto& d :
       std::vector<command::directive>{{directive_kind::standby, "n1"},
                                       {directive_kind::target_role, "db"},
                                       {directive_kind::restart, "db"},
                                       {.kind = directive_kind::ban, .subject = "db", .node = name_of(n1)}})
    for (bool obeyed : {false, true}) {
      CAPTURE(static_cast<int>(d.kind));
      running c(requests_take_effect);
      c.request(d);
      if (d.kind == directive_kind::restart) { // the leader's first step
        c.log.say(command::tick{});
        cluster::transaction t(c.log.s, c.log.s.index(), c.log.s.now(), {});
        t.update(cluster::directive_key{d.kind, d.subject}, [](auto& r) { r.restart.value().node = name_of(n1); });
        t.commit();
        c.tell();
      }
      if (obeyed) c.stop("db", n1), c.stop("redis", n1);
      CHECK(c.objects_after(8s) != obeyed);
    }
}

TEST_CASE("a resource must leave its node at the failure threshold") {
  running c(requests_take_effect);
  for (int failures : {1, 2, 3}) {
    c.log.report("n1", {command::monitored{resource_name{"db"}, 0, false, 1}});
    c.stop("db", n1), c.start("db", n1);
    CHECK(c.objects_after(12s) == (failures == 3));
  }
}

TEST_CASE("answers and accepted commands must agree with the log") {
  running c(requests_are_recorded);
  auto answer = [&](console::request r, console::answer a, std::uint32_t user = root_user) {
    c.both().inner->answered(c.now, {{n1, std::move(r), user}, c.now, std::move(a)});
  };
  const auto version = c.both().world.log().config_version();
  answer(console::ask_config{}, console::config_answer{version, fenced_cluster()});
  CHECK_FALSE(c.objects_after(0s));
  SUBCASE("a request that the log lacks") {
    answer(console::order{command::cleanup{}}, console::ordered{{c.log.s.index()}});
  }
  SUBCASE("another configuration") {
    answer(console::ask_config{}, console::config_answer{version});
  }
  SUBCASE("a user without the right") {
    answer(console::leave{}, console::noted{}, ordinary_user);
  }
  SUBCASE("a directive without its record") {
    let_pass(c, command::directive{directive_kind::standby, "n1"}, "root");
  }
  CHECK(c.objects_after(0s));
}

TEST_CASE("the generators cover every command that an operator may send") {
  auto check = [&]<class T>(const T& blank) {
    const bool forged = any_type_of<T, command::storage_report, command::alert_progress>;
    CHECK(console::may_order(blank) == (!daemon_command<T> || forged));
  };
  for (const auto& blank : alternatives_of<command::any_body>()) std::visit(check, blank);
}

} // namespace troupe::sim::user_judges_test
