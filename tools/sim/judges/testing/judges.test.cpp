// Each judge with a short story that it must object to, and the same story told right. The log is the kernel's own
// (actors/cluster/testing/script.hpp), the truth is told by hand.
#include "conf/validate/validate.hpp"
#include "tools/sim/judges/absence.hpp"
#include "tools/sim/judges/testing/court.hpp"
#include "tools/sim/machines/process_table.hpp"

#include <doctest/doctest.h>
#include <fmt/format.h>

namespace troupe::sim::judges_test {

TEST_CASE("I3: a plain service on two machines, whoever believes what; a clone on as many as it may") {
  court c(single_active());
  c.truth(truth_kind::service_started, n1, "db");
  c.truth(truth_kind::service_stopped, n1, "db", truth_cause::crash);
  c.truth(truth_kind::service_started, n2, "db");
  for (auto m : {n1, n2, n3}) c.truth(truth_kind::service_started, m, "redis");
  CHECK(c.verdict().empty());
  c.truth(truth_kind::service_started, n3, "db");
  CHECK(c.verdict() == "I3 db runs on n2 n3 and may run on 1");
}

TEST_CASE("I3: no more promoted than may be, however they came to be so") {
  court c(single_promoted());
  for (auto m : {n1, n2}) c.truth(truth_kind::service_started, m, "redis");
  c.truth(truth_kind::promoted, n1, "redis");
  c.truth(truth_kind::demoted, n1, "redis");
  c.truth(truth_kind::promoted, n2, "redis");
  c.truth(truth_kind::service_stopped, n2, "redis", truth_cause::crash);
  c.truth(truth_kind::promoted, n1, "redis");
  CHECK(c.verdict().empty());
  c.truth(truth_kind::promoted, n3, "redis");
  CHECK(c.verdict() == "I3 redis is promoted on n1 n3 and may be on 1");
}

TEST_CASE("I4: what a lost machine may still run, even if it does not") {
  court c(fence_first());
  c.start("db", n1);
  c.lose("n1");
  c.truth(truth_kind::service_stopped, n1, "db", truth_cause::crash); // nobody can know
  SUBCASE("started elsewhere before its power is off") {
    c.truth(truth_kind::service_started, n2, "db");
    CHECK(c.verdict() == "I4 db starts on n2 while it may still run on n1, declared lost and not off");
  }
  SUBCASE("after") {
    c.truth(truth_kind::power_off, n1, {}, truth_cause::fencing);
    c.truth(truth_kind::service_started, n2, "db");
    CHECK(c.verdict().empty());
  }
  SUBCASE("it came back in the same boot and has not looked yet") {
    c.join("n1");
    c.truth(truth_kind::service_started, n2, "db");
    CHECK(c.verdict() == "I4 db starts on n2 while it may still run on n1, declared lost and not off");
  }
}

TEST_CASE("I5: acts begin once, where and while they may") {
  court c(no_stale_act());
  auto scope = c.act(config::action::start, "db", "n1");
  auto wrong = [&](const std::string& what) {
    CHECK(c.verdict() == "I5 n1 begins to start db for act " + scope + ": " + what);
  };
  SUBCASE("well") {
    c.begins(n1, "db", scope, "start");
    c.begins(n1, "db", "monitor-7.1", "monitor");
    c.done("db", "n1");
    CHECK(c.verdict().empty());
  }
  SUBCASE("on another node") {
    c.begins(n2, "db", scope, "start");
    CHECK(c.verdict() == "I5 n2 begins to start db for act " + scope + ": it is for n1");
  }
  SUBCASE("twice") {
    c.begins(n1, "db", scope, "start");
    c.begins(n1, "db", scope, "start");
    wrong("for the second time");
  }
  SUBCASE("after its withdrawal was answered") {
    c.done("db", "n1", act_end::not_run);
    c.begins(n1, "db", scope, "start");
    wrong("its end was reported before");
  }
  SUBCASE("in another session") {
    c.join("n1");
    c.begins(n1, "db", scope, "start");
    wrong("the session that it names is over");
  }
  SUBCASE("in a new life that has no session yet") {
    c.truth(truth_kind::daemon_down, n1);
    c.truth(truth_kind::daemon_up, n1);
    c.begins(n1, "db", scope, "start");
    wrong("its session is that of an earlier life of the daemon");
  }
  SUBCASE("that nobody gave") {
    scope = "99999";
    c.begins(n1, "db", scope, "start");
    wrong("there is no such act");
  }
}

TEST_CASE("I5: an act before late-margin is over") {
  court c(no_early_act()); // of 10 s
  c.start("db", n1);
  c.lose("n1");
  c.log.attempt("n1", "n2");
  auto attempt = c.log.attempt_id("n1");
  c.judge->operation(
      {c.now, n2, 1, "fence::power", std::to_string(attempt.value) + "-off.1", "off", "n1", 0, {}});
  c.log.prove("n1", "n2");
  c.tell();
  c.join("n1", 2);
  for (auto after : {9s, 1s}) {
    c.now += after;
    c.begins(n1, "db", "9999", "start");
    CHECK(c.verdict() == "I5 n1 begins to start db 9s after the last word of the device that was to switch it off, and "
                         "late-margin is 10s");
  }
}

TEST_CASE("I15: without a quorum") {
  auto with = cluster::test::three_nodes();
  SUBCASE("it is to stop") {
    court c(lone_nodes(), with);
    c.start("db", n1);
    c.truth(truth_kind::power_off, n2);
    c.truth(truth_kind::power_off, n3);
    c.now += 4s;
    SUBCASE("and does") {
      c.begins(n1, "db", "alone-7.1", "stop");
      c.now += 60s;
      c.truth(truth_kind::paused, n1);
      CHECK(c.verdict().empty());
    }
    SUBCASE("and does, after a slow demote") {
      c.begins(n1, "db", "alone-7.1", "demote");
      c.now += 60s;
      c.ends(n1, "db", "alone-7.1", "demote");
      c.begins(n1, "db", "alone-7.2", "stop");
      CHECK(c.verdict().empty());
    }
    SUBCASE("and does not") {
      c.now += 60s;
      c.begins(n1, "db", "monitor-7.1", "monitor");
      CHECK(c.verdict() == "I15 n1 has been without a quorum since 61.000000s and goes on to run db");
    }
    const auto verdict_after = [&](duration wait) {
      c.now += wait;
      c.begins(n1, "db", "monitor-7.1", "monitor");
      return c.verdict();
    };
    const auto launches_fail = [&](machine_index on, duration lasts) {
      scenario run;
      run.faults_for = 1h;
      c.judge->begins(run);
      c.judge->struck(c.now, {{}, lasts, faults::launch_fails{{name_of(on)}}});
    };
    SUBCASE("a launch fault excuses the stop until the fault ends") {
      launches_fail(n1, 20s);
      CHECK(verdict_after(24s).empty());
      CHECK(verdict_after(2s).starts_with("I15 n1"));
    }
    SUBCASE("a launch fault excuses the stop for 30 s at most") {
      launches_fail(n1, 600s);
      CHECK(verdict_after(30s).empty());
      CHECK(verdict_after(20s).starts_with("I15 n1"));
    }
    SUBCASE("a launch fault on another node is no excuse") {
      launches_fail(n2, 20s);
      CHECK(verdict_after(24s).starts_with("I15 n1"));
    }
    SUBCASE("a launch fault is no excuse for a stop that was already late") {
      c.now += 24s;
      launches_fail(n1, 20s);
      CHECK(verdict_after(1s).starts_with("I15 n1"));
    }
  }
  SUBCASE("it is to go on") {
    with.no_quorum = config::no_quorum_policy::freeze;
    court c(lone_nodes(), with);
    c.logged(env::log_kind::stopping_without_quorum, n1);
    CHECK(c.verdict() == "I15 n1 stops its resources although no-quorum is freeze");
  }
}

TEST_CASE("I8: in a calm world nothing goes away; and how long things were away") {
  court c(calm_stays_calm());
  c.start("db", n1);
  c.now += 60s;
  c.truth(truth_kind::service_stopped, n1, "db", "stop");
  CHECK(c.verdict() == "I8 db goes away, and nothing is wrong in this world");
  absence_meter meter;
  auto tell = [&](instant at, truth_kind what) { meter.see({at, what, n1, 1, "db", {}}); };
  tell(instant{10s}, truth_kind::service_started);
  tell(instant{20s}, truth_kind::service_stopped);
  tell(instant{25s}, truth_kind::service_started);
  auto seen = meter.until(instant{110s});
  CHECK(seen.wanted == 100s);
  CHECK(seen.away == 5s);
  CHECK(show(seen) == "5.00 % of their time; the longest 5s, db");
}

TEST_CASE("I8: in a calm world, the end of a request excuses a failback until it is complete") {
  court c(calm_stays_calm());
  auto say = [&](const command::body& what, std::optional<std::string> user = {}) {
    REQUIRE(c.log.say(what, "n1", std::move(user)) == refusal::none);
    c.tell(what);
  };
  c.start("db", n1);
  say(command::directive{.kind = command::directive_kind::standby, .subject = "n2"}, "alice");
  c.now += 100s;
  say(command::directive{.kind = command::directive_kind::standby, .subject = "n2", .lifted = true}, "alice");
  say(command::assigned{{{resource_name{"db"}, {{name_of(n2)}}}}});
  c.now += 100s;
  c.stop("db", n1);
  c.start("db", n2);
  CHECK(c.verdict().empty());
  c.stop("db", n2);
  CHECK(c.verdict() == "I8 db goes away, and nothing is wrong in this world");
}

TEST_CASE("I3: what the system has started twice") {
  court c(found_twice());
  c.start("db", n1);
  c.truth(truth_kind::service_started, n2, "db", truth_cause::system_start);
  c.join("n2", 2);
  c.log.probe("n2", "db", command::finding::started);
  c.tell(command::report{node_name{"n2"},
                         c.log.session("n2"),
                         1,
                         {command::probed{resource_name{"db"}, 0, command::finding::started, 0}}});
  auto later = [&] {
    c.now += 60s;
    c.log.say(command::tick{});
    c.tell(command::tick{});
  };
  SUBCASE("is being stopped") {
    c.begins(n2, "db", "4711", "stop");
    later();
    CHECK(c.verdict().empty());
  }
  SUBCASE("goes on") {
    later();
    CHECK(c.verdict() == "I3 db runs on n1 n2: the system has started it on n2, and nothing ends it");
  }
}

TEST_CASE("I3: what the system has started waits for the stop of a later member of its group, not of an earlier one") {
  auto with = cluster::test::three_nodes();
  with.resources[1].clone.reset();
  with.resources[1].promotable.reset();
  const resource_name db{"db"}, redis{"redis"};
  std::string expected;
  SUBCASE("later") { with.groups.push_back({config::group_name{"both"}, {db, redis}, {}}); }
  SUBCASE("earlier") {
    with.groups.push_back({config::group_name{"both"}, {redis, db}, {}});
    expected = "I3 db runs on n1 n2: the system has started it on n2, and nothing ends it";
  }
  court c(found_twice(), with);
  c.start("db", n1);
  c.start("redis", n2);
  c.act(config::action::stop, "redis", "n2");
  c.truth(truth_kind::service_started, n2, "db", truth_cause::system_start);
  c.log.probe("n2", "db", command::finding::started);
  c.tell(command::report{node_name{"n2"}, c.log.session("n2"), 1, {command::probed{db, 0, command::finding::started, 0}}});
  pass(c, 20s);
  CHECK(c.verdict() == expected);
}

TEST_CASE("I7: what is open at the end, and what does not come to rest") {
  court c(recovery());
  c.now = instant{175s};
  c.log.say(command::tick{});
  c.start("redis", n1);
  c.start("redis", n2);
  auto scope = c.act(config::action::start, "redis", "n3");
  c.judge->at_end(instant{180s});
  CHECK(c.verdict() == "I7 an act of redis on n3 is open; "
                       "I7 3 acts and assignments in the last 8s: the cluster does not come to rest");
}

TEST_CASE("I7: who was down late in the quiet time is given as much again") {
  court c(recovery());
  c.now = instant{150s};
  CHECK(c.judge->settled(c.now));
  c.truth(truth_kind::power_off, n2);
  CHECK_FALSE(c.judge->settled(instant{180s}));
  c.truth(truth_kind::daemon_up, n2);
  CHECK_FALSE(c.judge->settled(instant{169s}));
  CHECK(c.judge->settled(instant{170s}));
}

TEST_CASE("I7: so is who takes long for the stop after a migration") {
  court c(recovery());
  c.now = instant{170s};
  c.begins(n1, "db", "17-stop", "stop");
  CHECK_FALSE(c.judge->settled(instant{180s}));
}

TEST_CASE("I10 and I11: mailboxes, halts and broken assertions") {
  court busy(bounds());
  busy.judge->actors(instant{1s}, n2, {{"node/ledger", "ledger", 5'001, 0, {}}});
  CHECK(busy.verdict() == "I10 5001 messages wait for node/ledger on n2");
  court c(no_poison());
  c.logged(env::log_kind::none, n2);
  c.logged(env::log_kind::disk_failed, n2);
  CHECK(c.verdict().empty());
  c.logged(env::log_kind::internal_error, n2);
  CHECK(c.verdict() == "I11 n2: (text)");
}

TEST_CASE("I3 and I5: what the kernel should not have let pass") {
  court c(sound_grants());
  c.start("db", n1);
  c.stop("db", n1);
  c.start("db", n1);
  CHECK(c.verdict().empty());
  auto session = c.log.session("n1");
  SUBCASE("an act for another session") {
    let_pass(c, command::act{c.log.cell("db", "n1"), config::action::stop, session_id{99}, {}});
    CHECK(c.verdict() == "I5 db on n1 is told to stop in session 99, which is over");
  }
  SUBCASE("for a reason that is none any more") {
    command::relies_on then{command::relies_on::what::assignment, resource_name{"db"}, 0, {}, log_index{3}};
    let_pass(c, command::act{c.log.cell("db", "n1"), config::action::stop, session, {then}});
    CHECK(c.verdict() == "I5 db on n1 is told to stop for a reason that has changed since");
  }
  SUBCASE("a loss of an earlier session") {
    let_pass(c, command::node_lost{node_name{"n1"}, session_id{99}, "silent"});
    CHECK(c.verdict() == "I5 n1 is called lost for its session 99, which is over");
  }
  SUBCASE("a join that replaces another one than the last") {
    let_pass(c, command::node_joined{node_name{"n1"}, {}, {}, session_id{99}, 1});
    CHECK(c.verdict() == fmt::format("I5 n1 joins in the place of session 99, and its last one was {}", session.value));
  }
}

TEST_CASE("I6: a witness runs nothing") {
  auto with = cluster::test::three_nodes();
  with.nodes.back().witness = true;
  court c(idle_witness(), with);
  c.begins(n1, "db", "17", "start");
  CHECK(c.verdict().empty());
  c.begins(n3, "fence::ipmi", "check", "status");
  CHECK(c.verdict() == "I6 n3 is a witness, and begins status in fence::ipmi");
}

} // namespace troupe::sim::judges_test
