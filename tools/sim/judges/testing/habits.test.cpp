// More judges, each with a short story that it must object to, and the same story told right: of what a cluster does
// every day, and of what is made up for after trouble.
#include "messages/promotion.hpp"
#include "tools/sim/judges/testing/court.hpp"
#include "tools/sim/machines/process_table.hpp"

#include <doctest/doctest.h>

namespace troupe::sim::judges_test {

namespace {

void time_passes(court& c, duration by) {
  for (auto end = c.now + by; c.now < end; c.now += 1s) {
    c.log.clock += 1s;
    c.log.say(command::tick{});
    c.tell();
  }
}
void program(court& c, machine_index m, const char* slice, const char* scope, const char* action, int status,
             const char* notice = "") {
  c.judge->operation({c.now, m, 1, slice, scope, action, {}, {}, notice});
  c.judge->operation({c.now, m, 1, slice, scope, action, {}, status, notice});
}
void device(court& c, machine_index by, const char* scope, const char* action, const char* target) {
  c.judge->operation({c.now, by, 1, "fence::rack", scope, action, target, {}, {}});
}

} // namespace

TEST_CASE("I14: what is said until a date") {
  court c(ends_in_time());
  command::directive said{.kind = command::directive_kind::standby, .subject = "n3"};
  auto until = said;
  until.expires = c.log.clock + 5s;
  SUBCASE("ends then") {
    c.log.operator_says(until);
    c.tell(until);
    time_passes(c, 30s);
    CHECK(c.verdict().empty());
  }
  SUBCASE("goes on") {
    c.log.operator_says(said);
    c.tell(until);
    time_passes(c, 12s);
    CHECK(c.verdict().find("I14 a directive about 'n3' was to end ") == 0);
  }
  SUBCASE("ends too early") {
    c.log.operator_says(until);
    c.tell(until);
    auto lifted = said;
    lifted.lifted = true;
    c.log.operator_says(lifted);
    c.tell(command::tick{});
    CHECK(c.verdict() == "I14 a directive about 'n3' ends 5s too early");
  }
}

TEST_CASE("I6: the instances of an ordered clone start at the same time") {
  auto with = cluster::test::three_nodes();
  with.resources[1].clone = config::clone_options{};
  with.resources[1].clone->ordered = true;
  court c(in_turn(), with);
  c.begins(n1, "redis", "70", "start");
  SUBCASE("one after the other") {
    c.ends(n1, "redis", "70", "start");
    c.begins(n2, "redis", "71", "start");
    CHECK(c.verdict().empty());
  }
  SUBCASE("together") {
    c.begins(n2, "redis", "71", "start");
    CHECK(c.verdict() == "I6 n2 begins to start redis, and n1 is at it: they are to come in turn");
  }
}

TEST_CASE("I14: who was told before, and not after") {
  court c(told_after());
  c.truth(truth_kind::service_started, n1, "redis");
  program(c, n1, "redis", "notice-1.1", "notify", 0, "pre-stop");
  program(c, n2, "redis", "70", "stop", 0);
  std::string expected;
  SUBCASE("he is told") {
    program(c, n1, "redis", "notice-1.2", "notify", 0, "post-stop");
  }
  SUBCASE("he has gone himself") {
    c.truth(truth_kind::service_stopped, n1, "redis", "stop");
  }
  SUBCASE("never") {
    expected = "I14 n1 was told that another redis is about to stop, and not that it has";
  }
  c.now += 9s;
  c.judge->actors(c.now, n1, {});
  CHECK(c.verdict() == expected);
}

TEST_CASE("I14: an instance that went with its machine") {
  auto with = cluster::test::three_nodes();
  with.resources[1].clone = config::clone_options{};
  with.resources[1].clone->notify = true;
  court c(told_after(), with);
  for (auto m : {n1, n2}) c.start("redis", m);
  c.now += 30s;
  c.truth(truth_kind::service_stopped, n2, "redis", truth_cause::power_off);
  c.now += 20s;
  std::string expected;
  SUBCASE("he is told") {
    program(c, n1, "redis", "notice-1.2", "notify", 0, "post-stop");
  }
  SUBCASE("he is not") {
    expected = "I14 n1 was not told that another redis went with its machine at 91.000000s";
  }
  c.now += 30s;
  c.judge->actors(c.now, n1, {});
  CHECK(c.verdict() == expected);
}

TEST_CASE("I14: the word of an instance that went with its machine waits for a notice from before") {
  auto with = cluster::test::three_nodes();
  with.resources[1].clone = config::clone_options{};
  with.resources[1].clone->notify = true;
  court c(told_after(), with);
  for (auto m : {n1, n2}) c.start("redis", m);
  c.judge->operation({c.now, n1, 1, "redis", "notice-1.1", "notify", {}, {}, "post-start"});
  c.now += 30s;
  c.truth(truth_kind::service_stopped, n2, "redis", truth_cause::power_off);
  c.now += 50s;
  c.judge->actors(c.now, n1, {});
  CHECK(c.verdict().empty());
  c.judge->operation({c.now, n1, 1, "redis", "notice-1.1", "notify", {}, 143, "post-start"});
  c.now += 50s;
  c.judge->actors(c.now, n1, {});
  CHECK(c.verdict() == "I14 n1 was not told that another redis went with its machine at 91.000000s");
}

TEST_CASE("I14: failures, and the starts after them") {
  court c(failures_pause());
  for (int i = 0; i < 5; ++i) {
    c.act(config::action::start, "db", "n1");
    c.done("db", "n1", act_end::failed);
    c.act(config::action::stop, "db", "n1");
    c.done("db", "n1");
  }
  CHECK(c.verdict().empty());
  SUBCASE("without a pause") {
    c.act(config::action::start, "db", "n1");
    CHECK(c.verdict() == "I14 db on n1 is started 0s after its failure number 5");
  }
  SUBCASE("after one") {
    c.log.clock += 4s;
    c.act(config::action::start, "db", "n1");
    c.done("db", "n1");
    CHECK(c.verdict().empty());
  }
}

TEST_CASE("I9: a monitor that fails once, where that is tolerated") {
  auto with = cluster::test::three_nodes();
  with.resources[0].monitors.push_back({10s, 5s, {}, 1});
  court c(monitors_borne(), with);
  auto monitor = [&](int status) { program(c, n1, "db", "monitor-1.1", "monitor", status); };
  auto unhealthy = [&] {
    command::report r{node_name{"n1"}, c.log.session("n1"), 0, {}};
    r.items = {command::monitored{resource_name{"db"}, 0, false, 1, {}}};
    c.log.say(command::tick{});
    c.tell(r);
  };
  SUBCASE("twice in a row") {
    for (int status : {0, 1, 1}) monitor(status);
    unhealthy();
    CHECK(c.verdict().empty());
  }
  SUBCASE("and once more after a good one") {
    for (int status : {1, 0, 1}) monitor(status);
    unhealthy();
    CHECK(c.verdict() == "I9 db on n1 is called unhealthy after 1 failed monitors in a row, and 1 are tolerated");
  }
}

TEST_CASE("I7: who was switched off to prove him dead") {
  court c(switched_on_again());
  c.start("db", n1);
  c.lose("n1");
  c.log.attempt("n1");
  auto off = std::to_string(c.log.attempt_id("n1").value) + "-off.1";
  device(c, n2, off.c_str(), "off", "n1");
  command::fence_proof proof{node_name{"n1"}, c.log.node("n1").boot, config::proof_kind::power, c.log.attempt_id("n1"),
                             ""};
  c.log.prove("n1");
  c.tell(proof, "n2");
  SUBCASE("is switched on again") {
    device(c, n2, "x", "on", "n1");
    c.now += 60s;
    c.judge->actors(c.now, n2, {});
    CHECK(c.verdict().empty());
  }
  SUBCASE("has two supplies, and one stays off") {
    c.judge->operation({c.now, n2, 1, "fence::other", off, "off", "n1", {}, {}});
    device(c, n2, "x", "on", "n1");
    c.now += 60s;
    c.judge->actors(c.now, n2, {});
    CHECK(c.verdict() == "I7 n2 has proved n1 dead at 61.000000s, and does not switch it on again");
  }
  SUBCASE("stays off") {
    c.now += 60s;
    c.judge->actors(c.now, n2, {});
    CHECK(c.verdict() == "I7 n2 has proved n1 dead at 61.000000s, and does not switch it on again");
  }
}

TEST_CASE("I7: a daemon that starts anew owes no `on` for a proof of its earlier life") {
  court c(switched_on_again());
  c.start("db", n1);
  c.lose("n1");
  c.log.attempt("n1");
  auto id = c.log.attempt_id("n1");
  device(c, n2, (std::to_string(id.value) + "-off.1").c_str(), "off", "n1");
  c.now += 1s;
  c.truth(truth_kind::daemon_down, n2);
  c.truth(truth_kind::daemon_up, n2);
  c.log.prove("n1");
  c.tell(command::fence_proof{node_name{"n1"}, c.log.node("n1").boot, config::proof_kind::power, id, ""}, "n2");
  c.now += 60s;
  c.judge->actors(c.now, n2, {});
  CHECK(c.verdict().empty());
}

TEST_CASE("I7: the vote of a journal that is gone") {
  court c(new_votes());
  c.judge->struck(c.now, {0s, 0s, faults::disk_replaced{node_name{"n2"}}});
  SUBCASE("stays") {
    c.judge->at_end(c.now + 60s);
    CHECK(c.verdict() == "I7 the vote of n2 is that of a journal which it lost at 61.000000s");
  }
  SUBCASE("is given to the new one") {
    auto next = c.log.s.constitution().voters;
    next[1].journal = journal_id{77};
    c.log.say(command::voters_elected{next});
    c.tell(command::voters_elected{next});
    c.judge->at_end(c.now + 60s);
    CHECK(c.verdict().empty());
  }
}

TEST_CASE("I14: another instance than the best is promoted") {
  auto with = cluster::test::three_nodes();
  with.resources[1].clone = config::clone_options{};
  court c(best_promoted(), with);
  for (auto m : {n1, n2}) c.start("redis", m);
  c.act(config::action::promote, "redis", "n1");
  c.done("redis", "n1");
  auto say = [&](const char* node, const char* value) {
    c.log.say(command::attributes{
        {{node_name{node}, command::lifetime::reboot, promotion_attribute(resource_name{"redis"}), value}}});
    c.tell();
  };
  say("n1", "5");
  SUBCASE("no: they are equal") {
    say("n2", "5");
    time_passes(c, 20s);
    CHECK(c.verdict().empty());
  }
  SUBCASE("yes") {
    say("n2", "9");
    time_passes(c, 10s);
    CHECK(c.verdict().find("redis is promoted on n1, of which is said 5, and on n2 it would do 9") !=
          std::string::npos);
  }
}

TEST_CASE("I13: a command that was long on its way does not make the cluster late") {
  court c(cluster_time());
  time_passes(c, 20s);
  c.now += 30s;
  c.log.say(command::tick{});
  c.tell();
  c.log.clock += 30s;
  time_passes(c, 5s);
  CHECK(c.verdict().empty());
}

TEST_CASE("I13: what was late is not made up for") {
  court c(cluster_time());
  time_passes(c, 20s);
  CHECK(c.verdict().empty()); // a minute was missing before, and still is
  c.log.clock += 30s;
  c.log.say(command::tick{});
  c.tell();
  CHECK(c.verdict() == "I13 the cluster was 59s late, and has made up for 29s");
}

TEST_CASE("I13: commands that lie behind a slow disk are late, and the time is not") {
  court c(cluster_time());
  time_passes(c, 5s);
  c.judge->struck(c.now, {c.now.time_since_epoch(), 40s, faults::disk_slow{node_name{"n1"}, 4s}});
  c.now += 30s;
  SUBCASE("while it is slow") {
    time_passes(c, 5s);
  }
  SUBCASE("and the last of them come just after it") {
    time_passes(c, 15s);
  }
  c.log.clock += 30s;
  time_passes(c, 20s);
  CHECK(c.verdict().empty());
}

TEST_CASE("I6: who comes after a promotion that has ended by itself") {
  auto with = cluster::test::three_nodes();
  with.orders.push_back(
      {"redis", config::action::promote, "db", config::action::start, config::order_kind::mandatory, true});
  court c(order_and_place(), with);
  c.start("redis", n1);
  c.truth(truth_kind::promoted, n1, "redis");
  std::string expected;
  SUBCASE("nobody could know") {
    c.truth(truth_kind::demoted, n1, "redis", truth_cause::by_itself);
  }
  SUBCASE("it was demoted") {
    c.truth(truth_kind::demoted, n1, "redis");
    expected = "I6 db starts on n2 and redis promoted was not up";
  }
  c.start("db", n2);
  CHECK(c.verdict() == expected);
}

TEST_CASE("I9: who is away for a planned restart is declared lost") {
  court c(no_needless_fencing());
  command::detach away{node_name{"n3"}, c.log.session("n3"), c.log.clock + 60s};
  c.log.say(away, "n3");
  c.tell(away, "n3");
  c.truth(truth_kind::daemon_down, n3);
  c.now += 20s;
  c.lose("n3");
  CHECK(c.verdict() == "I9 n3 is declared lost, and is away for a planned restart since 61.000000s");
}

} // namespace troupe::sim::judges_test
