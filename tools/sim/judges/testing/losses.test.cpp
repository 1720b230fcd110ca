// I8 and I9: who is given up and when, who stops by itself, and who is left alone.
#include "tools/sim/judges/availability/lost_majority.hpp"
#include "tools/sim/judges/testing/court.hpp"

#include <doctest/doctest.h>
#include <fmt/format.h>

namespace troupe::sim::judges_test {

TEST_CASE("I9: more machines are given up than the brake lets") {
  auto with = cluster::test::three_nodes();
  for (auto name : {"n4", "n5"}) {
    config::node n;
    n.name = node_name{name};
    n.addresses = {{"127.0.0.1", 5410}};
    with.nodes.push_back(n);
  }
  court c(loss_brake(), with);
  for (auto name : {"n4", "n5"}) c.join(name);
  for (auto name : {"n3", "n4"}) c.lose(name);
  SUBCASE("the kernel brakes") {
    c.lose("n5");
  }
  SUBCASE("it is late enough") {
    c.log.clock += 60s;
    c.lose("n5");
  }
  CHECK(c.verdict().empty());
  SUBCASE("it does not") {
    command::node_lost lost{node_name{"n5"}, c.log.session("n5"), "silent"};
    c.log.operator_says(lost); // which the judge is not told
    c.tell(lost);
    CHECK(c.verdict() == "I9 n5 is given up, and 2 others were within 20s: that many are more likely a fault of the "
                         "network");
  }
  for (bool off : {true, false}) {
    SUBCASE(off ? "its power was read as off" : "that is only said") {
      c.truth(off ? truth_kind::power_off : truth_kind::power_on, machine_of(node_name{"n5"}));
      c.now += 2min;
      command::command said;
      said.what = command::node_lost{node_name{"n5"}, c.log.session("n5"), "its power is off"};
      said.from.why = reason::result;
      c.log.operator_says(said.what);
      c.judge->applied(c.now, n1, {{}, c.log.last.answer.index, {}, {}, refusal::none, &said, &c.log.s});
      CHECK(c.verdict().empty() == off);
    }
  }
}

TEST_CASE("I9: who is lost, who is fenced") {
  court c(no_needless_fencing());
  SUBCASE("it answered all the time") {
    c.lose("n1");
    CHECK(c.verdict() == "I9 n1 is declared lost and answers: silent");
  }
  SUBCASE("it was silent") {
    c.truth(truth_kind::power_off, n1);
    c.now += 3s;
    c.lose("n1");
    CHECK(c.verdict().empty());
  }
  SUBCASE("not for long enough") {
    c.truth(truth_kind::paused, n1);
    c.now += 1s;
    c.lose("n1");
    CHECK(c.verdict() == "I9 n1 is declared lost and answers: silent");
  }
  SUBCASE("its daemon is away, within its grace") {
    c.truth(truth_kind::daemon_down, n1);
    c.now += 3s;
    c.lose("n1");
    CHECK(c.verdict() == "I9 n1 is declared lost and answers; its daemon is away, within its grace: silent");
  }
  SUBCASE("its daemon is away for longer") {
    c.truth(truth_kind::daemon_down, n1);
    c.now += 6s;
    c.lose("n1");
    CHECK(c.verdict().empty());
  }
  SUBCASE("a device is used without an attempt") {
    c.judge->operation({c.now, n2, 1, "fence::power", "off.1", "off", "n1", {}, {}});
    CHECK(c.verdict() == "I9 n2 switches n1 off and knows of no open attempt of its own");
  }
}

TEST_CASE("I9: who stops its services by itself") {
  court c(no_needless_stops()); // 2 s are tolerated
  auto stops = [&](machine_index m) { c.logged(env::log_kind::stopping_without_quorum, m); };
  const std::string told = "(text); ";
  SUBCASE("for nothing") {
    stops(n1);
    CHECK(c.verdict() == "I9 n1 " + told + "all but one machine are well, and it is");
  }
  SUBCASE("soon after `tolerate` was another one") {
    auto changed = c.log.s.config().value;
    changed.tolerate = 500ms;
    command::config_set set{c.log.s.version_of(cluster::configuration_key{}), changed};
    CHECK(c.log.say(set) == refusal::none);
    c.tell(set);
    stops(n1);
    CHECK(c.verdict().empty());
    c.now += 4s;
    stops(n1);
    CHECK(c.verdict() == "I9 n1 " + told + "all but one machine are well, and it is");
  }
  SUBCASE("after a pause that is no reason yet") {
    c.truth(truth_kind::paused, n1);
    c.now += 2500ms;
    c.truth(truth_kind::resumed, n1);
    stops(n1);
    CHECK(c.verdict() == "I9 n1 " + told + "it was silent for less");
  }
  SUBCASE("after a longer one, or several") {
    for (auto pauses : {1, 2}) {
      for (int i = 0; i < pauses; ++i) {
        c.truth(truth_kind::paused, n1);
        c.now += 3200ms / pauses;
        c.truth(truth_kind::resumed, n1);
        c.now += 100ms;
      }
      stops(n1);
      CHECK(c.verdict().empty());
      c.now += 60s;
    }
  }
  SUBCASE("because another machine is lost") {
    c.truth(truth_kind::power_off, n2);
    c.now += 4s;
    stops(n1);
    CHECK(c.verdict() == "I9 n1 " + told + "all but one machine are well, and it is");
  }
  SUBCASE("half of the voters is away, and the other half has only just become all of them") {
    auto all = c.log.s.constitution().voters;
    auto elect = [&](std::vector<voter> who) {
      command::voters_elected e{std::move(who)};
      REQUIRE(c.log.say(e) == refusal::none);
      c.tell(e);
    };
    elect({all[0], all[2]});
    c.now += 60s;
    c.truth(truth_kind::power_off, n3);
    c.now += 4s;
    elect({all[0]});
    stops(n2);
    CHECK(c.verdict().empty());
    c.now += 10s;
    stops(n2);
    CHECK(c.verdict() == "I9 n2 " + told + "all but one machine are well, and it is");
  }
  SUBCASE("without a majority") {
    c.truth(truth_kind::power_off, n2);
    c.truth(truth_kind::power_off, n3);
    c.now += 4s;
    stops(n1);
    CHECK(c.verdict().empty());
  }
  SUBCASE("without a majority of votes: a disk was full, and another machine is away") {
    c.judge->struck(c.now, {{}, 1s, faults::disk_full{node_name{"n2"}}});
    c.now += 10s;
    c.truth(truth_kind::daemon_down, n3);
    c.now += 4s;
    stops(n1);
    CHECK(c.verdict().empty());
    c.truth(truth_kind::daemon_down, n2); // left in order, and is back with its vote
    c.truth(truth_kind::daemon_up, n2);
    c.now += 10s;
    stops(n1);
    CHECK(c.verdict() == "I9 n1 " + told + "all but one machine are well, and it is");
  }
  SUBCASE("with a link that is cut, or a voter that may be lost for good") {
    for (auto& f : {fault{{}, 3s, faults::partition{}}, fault{{}, 1s, faults::disk_replaced{}}}) {
      court other(no_needless_stops());
      other.judge->struck(other.now, f);
      other.judge->logged(
          {other.now + 3s, n1, env::log_level::warning, "executor", "", {env::log_kind::stopping_without_quorum}});
      CHECK(other.verdict().empty());
    }
  }
}

TEST_CASE("I9: who leads, while all are well") {
  court c(steady_leader());
  auto leads = [&](machine_index m) { c.logged(env::log_kind::became_leader, m); };
  leads(n1);
  CHECK(c.verdict().empty());
  SUBCASE("goes on") {
    c.truth(truth_kind::paused, n1);
    leads(n2);
    CHECK(c.verdict().empty());
  }
  SUBCASE("is unseated") {
    leads(n2);
    CHECK(c.verdict() == "I9 n2 leads after n1, and all machines have been well");
  }
}

TEST_CASE("a majority is lost for good with its journals, and not before") {
  court c(std::make_unique<lost_majority>());
  auto& majority = static_cast<lost_majority&>(*c.judge);
  c.logged(env::log_kind::journal_discarded, n1);
  c.truth(truth_kind::power_off, n2);
  CHECK_FALSE(majority.for_good());
  c.logged(env::log_kind::journal_discarded, n3);
  CHECK(majority.for_good());
}

} // namespace troupe::sim::judges_test
