// I2 and I14: what operators and agents were promised.
#include "tools/sim/judges/testing/court.hpp"
#include "tools/sim/machines/process_table.hpp"

#include <doctest/doctest.h>
#include <fmt/format.h>

namespace troupe::sim::judges_test {

TEST_CASE("I14: an instance that was not told before") {
  auto with = cluster::test::three_nodes();
  with.resources[1].clone = config::clone_options{};
  with.resources[1].clone->notify = true;
  court c(told_before(), with);
  c.start("redis", n1);
  c.now += 60s;
  SUBCASE("was told") {
    c.judge->operation({c.now, n1, 1, "redis", "notice-7.1", "notify", {}, 0, "pre-start"});
    c.start("redis", n2);
    CHECK(c.verdict().empty());
  }
  SUBCASE("died unseen, and was stopped") {
    auto scope = c.act(config::action::stop, "redis", "n1");
    c.ends(n1, "redis", scope, "stop");
    c.done("redis", "n1");
    c.start("redis", n2);
    CHECK(c.verdict().empty());
  }
  SUBCASE("has failed to stop, without a program that could have begun to") {
    c.act(config::action::stop, "redis", "n1");
    c.done("redis", "n1", act_end::failed);
    c.start("redis", n2);
    CHECK(c.verdict().empty());
  }
  SUBCASE("was told of something else") {
    c.judge->operation({c.now, n1, 1, "redis", "notice-7.1", "notify", {}, 0, "pre-stop"});
    c.start("redis", n2);
    CHECK(c.verdict() == "I14 n2 begins to start redis, and the instance on n1 was not told before");
  }
}

TEST_CASE("I14: what lasts until a reboot") {
  court c(gone_after_reboot());
  auto note = [&] { c.log.say(command::attributes{{{node_name{"n1"}, command::lifetime::reboot, "master-db", "5"}}}); };
  note();
  c.join("n1"); // the daemon alone
  c.join("n1", 2);
  CHECK(c.verdict().empty());
  c.log.join("n1", 3);
  auto joined_at = c.log.last.answer.index;
  note();
  command::command join;
  join.what = command::node_joined{node_name{"n1"}, {}, {}, {}, 1};
  c.judge->applied(c.now, n1, {{}, joined_at, {}, {}, refusal::none, &join, &c.log.s});
  CHECK(c.verdict() == "I14 n1 has booted, and its attribute master-db is still 5");
}

TEST_CASE("I14: failures that are forgotten too soon, or never") {
  auto with = cluster::test::three_nodes();
  with.resources[0].failure_timeout = 60s;
  court c(failures_age(), with);
  c.start("db", n1);
  c.log.report("n1", {command::monitored{resource_name{"db"}, 0, false, 7, "gone"}});
  c.tell();
  SUBCASE("in time") {
    c.log.clock += 61s;
    c.log.say(command::tick{});
    c.tell(command::tick{});
    CHECK(c.verdict().empty());
  }
  SUBCASE("too soon") {
    c.log.say(command::cleanup{});
    c.tell(command::tick{}); // that is what the judge is told
    CHECK(c.verdict() == "I14 the failures of db on n1 are forgotten, and nobody asked for that");
  }
  SUBCASE("never") {
    c.log.clock += 60s;
    for (int i = 0; i < 20; ++i) {
      c.log.clock += 1s;
      c.now += 1s;
      c.log.say(command::cleanup{resource_name{"redis"}}); // time goes on, and no tick comes
      c.tell();
    }
    CHECK(c.verdict() == "I14 the last failure of db on n1 is older than its failure-timeout of 1min, and counts");
  }
}

TEST_CASE("I9: what is well is to move, and nobody has said so") {
  court c(sound_moves());
  auto assign = [&](const char* node) {
    command::assigned to{{{resource_name{"db"}, {{node_name{node}}}}}};
    CHECK(c.log.say(to) == refusal::none);
    c.tell(to);
  };
  assign("n1");
  c.start("db", n1);
  pass(c, 20s);
  CHECK(c.verdict().empty());
  assign("n2");
  CHECK(c.verdict() == "I9 db is to leave n1, where it is well, and nothing speaks for it");
}

TEST_CASE("I14: maintenance") {
  auto with = cluster::test::three_nodes();
  with.resources[0].monitors.push_back({10s, 5s, {}, 0});
  court c(maintenance_kept(), with);
  c.start("db", n1);
  command::directive d{.kind = command::directive_kind::maintenance, .subject = "db"};
  CHECK(c.log.operator_says(d) == refusal::none);
  c.tell(d);
  SUBCASE("is touched") {
    let_pass(c, command::act{c.log.cell("db", "n1"), config::action::stop, c.log.session("n1"), {}});
    CHECK(c.verdict() == "I14 db on n1 is told to stop, and has been in maintenance since 61.000000s");
  }
  SUBCASE("somebody ends it by hand") {
    c.truth(truth_kind::service_stopped, n1, "db", truth_cause::by_hand);
    SUBCASE("which is noticed") {
      c.log.report("n1", {command::monitored{resource_name{"db"}, 0, false, 7, "gone"}});
      c.tell();
      pass(c, 60s);
      CHECK(c.verdict().empty());
    }
    SUBCASE("and nobody notices") {
      pass(c, 20s);
      CHECK(c.verdict() == "I14 db has ended on n1 at 61.000000s, in maintenance, and nobody has noticed");
    }
  }
}

TEST_CASE("I14: an end has to be noticed only when an act from before the maintenance is over") {
  auto with = cluster::test::three_nodes();
  with.resources[0].monitors.push_back({10s, 5s, {}, 0});
  court c(maintenance_kept(), with);
  c.start("db", n1);
  c.act(config::action::stop, "db", "n1");
  command::directive d{.kind = command::directive_kind::maintenance, .subject = "db"};
  CHECK(c.log.operator_says(d) == refusal::none);
  c.tell(d);
  c.truth(truth_kind::service_stopped, n1, "db", truth_cause::by_hand);
  pass(c, 60s);
  CHECK(c.verdict().empty());
  c.done("db", "n1", act_end::not_run);
  pass(c, 10s);
  CHECK(c.verdict().empty());
  pass(c, 60s);
  CHECK(c.verdict() == "I14 db has ended on n1 at 61.000000s, in maintenance, and nobody has noticed");
}

TEST_CASE("I2: what was told of orders") {
  court c(kept_word());
  command::directive d{.subject = "n1", .note = "request 7"};
  let_pass(c, d, "root (0)");
  auto at = c.log.last.answer.index;
  c.judge->told(c.now, {n1, c.now, {at, refusal::none}, "standby requested for n1: request 7"});
  CHECK(c.verdict().empty());
  SUBCASE("of another one") {
    c.judge->told(c.now, {n1, c.now, {at, refusal::none}, "standby requested for n2: request 8"});
    CHECK(c.verdict() ==
          fmt::format("I2 somebody was told that \"standby requested for n2: request 8\" is command {}, which is "
                      "\"standby requested for n1: request 7\"",
                      at.value));
  }
  SUBCASE("that it is void") {
    c.now += 10s;
    c.judge->given_up(c.now + 2s, {c.now, "standby requested for n1: request 9"});
    c.now += 60s;
    d.note = "request 9";
    let_pass(c, d, "root (0)");
    CHECK(c.verdict() ==
          "I2 \"standby requested for n1: request 9\" is carried out, and who ordered it was told that it is void");
  }
  SUBCASE("and what agents note") {
    command::attribute_item item{node_name{"n1"}, command::lifetime::reboot, "master-db", "5"};
    let_pass(c, command::attributes{{item}});
    c.judge->noted(c.now, {c.now, item});
    CHECK(c.verdict().empty());
    item.value = "6";
    c.now += 1s;
    c.judge->noted(c.now, {c.now, item});
    CHECK(c.verdict() == "I2 an agent on n1 was told that master-db = 6 is noted, and the log has another word");
  }
  SUBCASE("and a node that is cut off knows what was true before") {
    command::attribute_item item{node_name{"n1"}, command::lifetime::reboot, "master-db", "5"};
    for (auto* value : {"5", "6", "7"}) {
      item.value = value;
      let_pass(c, command::attributes{{item}});
    }
    item.value = "5";
    c.now += 1s;
    c.judge->noted(c.now, {c.now, item});
    CHECK(c.verdict().empty());
    c.now += 1min;
    c.judge->noted(c.now, {c.now, item});
    CHECK(c.verdict().empty());
    pass(c, 1s); // it is cut off no more
    c.judge->noted(c.now, {c.now, item});
    CHECK(c.verdict() == "I2 an agent on n1 was told that master-db = 5 is noted, and the log has another word");
  }
}

TEST_CASE("I2: a journal that is not trusted any more") {
  court c(trusted_journals());
  auto says = [&](machine_index m) { c.logged(env::log_kind::journal_discarded, m); };
  c.judge->struck(c.now, {{}, {}, faults::disk_bit_flip{node_name{"n1"}}});
  says(n1);
  CHECK(c.verdict().empty());
  says(n2);
  CHECK(c.verdict() == "I2 n2, whose disk keeps what it has synced: (text)");
}

} // namespace troupe::sim::judges_test
