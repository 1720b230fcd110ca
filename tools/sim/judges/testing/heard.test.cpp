// What nodes, agents and people are told, and what they say: it has to come through.
#include "tools/sim/judges/testing/court.hpp"
#include "tools/sim/machines/process_table.hpp"

#include <doctest/doctest.h>

namespace troupe::sim::judges_test {

TEST_CASE("I14: the last word of an agent") {
  court c(last_word());
  auto item = [](const char* value) {
    return command::attribute_item{node_name{"n1"}, command::lifetime::reboot, "pingd", value};
  };
  auto says = [&](const char* value) { c.judge->noted(c.now, {c.now, item(value)}); };
  auto writes = [&](const char* value) {
    c.log.say(command::attributes{{item(value)}});
    c.tell(command::attributes{{item(value)}});
  };
  says("100");
  c.now += 1ms;
  says("300");
  writes("100");
  SUBCASE("is written after the first") {
    writes("300");
    c.now += 6s;
    c.judge->actors(c.now, n1, {});
    CHECK(c.verdict().empty());
  }
  SUBCASE("is lost") {
    c.now += 6s;
    c.judge->actors(c.now, n1, {});
    CHECK(c.verdict() == "I14 an agent on n1 has said pingd = 300 last, and the log has 100, which it had said before");
  }
  SUBCASE("went with the daemon") {
    c.truth(truth_kind::daemon_down, n1);
    c.truth(truth_kind::daemon_up, n1);
    c.now += 20s;
    c.judge->actors(c.now, n1, {});
    CHECK(c.verdict().empty());
  }
}

TEST_CASE("I14: somebody is to be told of losses") {
  auto with = cluster::test::three_nodes();
  config::alert a;
  a.name = config::alert_name{"duty"};
  a.program = alert_program;
  a.recipients = {"pager"};
  a.events = {config::alert_event::node};
  with.alerts.push_back(a);
  court c(alerted(), with);
  auto told = [&] {
    auto index = std::to_string(c.log.last.answer.index.value);
    c.judge->operation({c.now, n1, 1, "fence::alert::duty", "1-1", std::string(tells), "pager", 0, index});
  };
  c.logged(env::log_kind::alerts_dropped, n1); // the joins: what is dropped with a word is not owed
  c.lose("n3");
  SUBCASE("and is") {
    told();
    c.now += 20s;
    c.judge->actors(c.now, n1, {});
    CHECK(c.verdict().empty());
  }
  SUBCASE("and is told again") {
    auto index = c.log.last.answer.index;
    auto notes = [&](log_index up_to) {
      command::alert_progress mark{"duty", command::alert_position{up_to}};
      c.log.say(mark);
      c.tell(mark);
      c.now += 21s;
    };
    notes(index);
    notes(index.next());
    c.judge->operation(
        {c.now, n1, 1, "fence::alert::duty", "1-2", std::string(tells), "pager", 0, std::to_string(index.value)});
    CHECK(c.verdict().find("I14 pager is told of command ") == 0);
  }
  SUBCASE("and is not") {
    c.now += 20s;
    c.judge->actors(c.now, n1, {});
    CHECK(c.verdict().find("I14 pager was not told that n3 is lost") != std::string::npos);
  }
}

} // namespace troupe::sim::judges_test
