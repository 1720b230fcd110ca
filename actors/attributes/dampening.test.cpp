#include "actors/attributes/dampening.hpp"

#include "actors/cluster/testing/script.hpp"
#include "actors/cluster/trust/restrictions.hpp"

#include <doctest/doctest.h>

namespace troupe::dampening_test {

using namespace std::chrono_literals;
using namespace attributes;

cluster::attribute_key pingd(const char* node) {
  return {node_name{node}, command::lifetime::reboot, "pingd"};
}

// One daemon publishes for all nodes, and leads.
struct scene {
  scene() {
    log.assemble();
    follow();
    for (const auto* node : {"n1", "n2"}) note(node, "1000", 0s);
  }

  void follow() {
    notes.take(log.s);
    delayed.take(log.s, notes, now);
  }
  void commit() {
    while (auto next = delayed.next()) {
      log.say(*next);
      delayed.answered(log.last.answer);
      follow();
    }
    while (auto next = notes.next()) {
      log.say(*next);
      notes.answered(log.last.answer);
      follow();
    }
  }
  void note(const char* node, std::optional<std::string> value, duration delay = 10s) {
    delayed.note(notes, {node_name{node}, command::lifetime::reboot, "pingd", std::move(value)}, delay);
    commit();
  }
  // Returns the values of n1 and n2.
  std::string pass(duration time) {
    const auto end = now + time;
    for (auto at = delayed.next_deadline(true); at && *at <= end; at = delayed.next_deadline(true)) {
      now = std::max(now, *at);
      for (const auto& write : delayed.due_writes(now)) {
        ++writes;
        if (has_quorum) log.say(write);
        follow();
      }
      delayed.clean_up(now);
      commit();
    }
    now = end;
    return notes.committed(pingd("n1")).value_or("-") + " " + notes.committed(pingd("n2")).value_or("-");
  }

  cluster::test::script log;
  book notes;
  dampening delayed;
  instant now{1000s};
  int writes = 0;
  bool has_quorum = true;
};

TEST_CASE("dampening: a short change has no effect, but the agent reads it back") {
  scene s;
  s.note("n1", "0");
  CHECK(s.delayed.read(s.notes, pingd("n1")) == "0");
  CHECK(s.pass(9s) == "1000 1000");
  s.note("n1", "1000");
  CHECK(s.pass(1min) == "1000 1000");
  CHECK(s.writes == 0);
  CHECK(s.log.s.all<cluster::delayed_key>().empty());
}

TEST_CASE("dampening: a change on any node restarts the delay, and all nodes change in one command") {
  scene s;
  s.note("n1", "0");
  s.pass(6s);
  s.note("n2", std::nullopt);
  s.pass(6s);
  s.note("n1", "0");
  CHECK(s.pass(3s) == "1000 1000");
  CHECK(s.pass(1s) == "0 -");
  CHECK(s.writes == 1);
  CHECK(s.log.s.all<cluster::delayed_key>().size() == 2);
  s.pass(1min);
  CHECK(s.log.s.all<cluster::delayed_key>().empty());
}

TEST_CASE("dampening: a flapping node postpones the others only for a limited time") {
  scene s;
  s.note("n1", "0");
  for (int i = 0; i < 7; ++i) {
    s.note("n2", i % 2 == 0 ? "0" : "1000");
    CHECK(s.pass(4s) == "1000 1000");
  }
  CHECK(s.pass(2s) == "0 1000");
}

TEST_CASE("dampening: a change without a delay cancels a delayed one") {
  scene s;
  s.note("n1", "0");
  s.note("n1", "5", 0s);
  CHECK(s.pass(0s) == "5 1000");
  CHECK(s.pass(1min) == "5 1000");
}

TEST_CASE("dampening: a new daemon or leader completes a change") {
  scene s;
  s.note("n1", "0");
  s.delayed = {};
  s.follow();
  CHECK(s.pass(10s) == "0 1000");
}

TEST_CASE("dampening: a lost write is repeated with backoff") {
  scene s;
  s.note("n1", "0");
  s.has_quorum = false;
  s.pass(70s);
  CHECK(s.writes == 6);
  s.has_quorum = true;
  CHECK(s.pass(max_write_retry) == "0 1000");
}

TEST_CASE("dampening: a write that crosses a newer value is corrected") {
  scene s;
  s.note("n1", "0");
  s.now += 10s;
  const auto crossing = s.delayed.due_writes(s.now);
  s.note("n1", "1000");
  s.log.say(crossing.at(0));
  s.follow();
  CHECK(s.pass(1min) == "1000 1000");
}

TEST_CASE("dampening: a restricted node cannot set a reserved attribute through the leader") {
  const scene s;
  auto may_publish = [&](const char* name) {
    command::command c;
    c.from.by.node = node_name{"n1"};
    c.what = command::attribute_delayed{node_name{"n1"}, name, {{"1", 1ms}}};
    return cluster::only_concerns_author(s.log.s, c);
  };
  CHECK(may_publish("pingd"));
  CHECK_FALSE(may_publish("slowest-off"));
}

} // namespace troupe::dampening_test
