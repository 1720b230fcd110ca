// What a recipient gets, from the commands to the calls: docs/reference/alerts.md, "Outages" and "The end of a fault".
#include "actors/alerts/mailroom.hpp"
#include "actors/alerts/news.hpp"
#include "actors/cluster/testing/script.hpp"

#include <doctest/doctest.h>

namespace troupe::all_clear_test {

using namespace alerts;
using namespace std::chrono_literals;
using words = std::vector<std::string>;

config::cluster as_in_the_guide() {
  auto c = cluster::test::three_nodes();
  c.late_margin = 0s;
  auto& a = c.alerts.emplace_back();
  a.name.text = "chat";
  a.program = "/a";
  a.events = {config::alert_event::node, config::alert_event::fencing, config::alert_event::resource};
  a.min_severity = config::alert_severity::warning;
  a.fold_repeats = 10min;
  return c;
}

struct pager : cluster::test::script {
  mailroom room;
  words got;
  std::function<bool(const event&)> refuses = [](const event&) { return false; };
  std::optional<std::size_t> leader_dies_at{}; // right after so many messages

  pager()
    : script(as_in_the_guide()) {
    elect();
    assemble();
    for (const auto* name : {"n1", "n2"}) run("redis", name);
    run("db", "n1");
    pass(1s);
  }
  void elect() {
    room = {};
    if (const auto* noted = s.find(cluster::alert_progress_key{"chat"})) room.progress("chat", noted->value);
    room.configure(s.config().value.alerts, log_index{});
    room.lead(true);
  }
  void pass(std::chrono::seconds time) {
    for (const auto end = clock + time; clock < end; clock += 1s) {
      if (const auto due = next_deadline(s); due && *due <= clock) say(command::tick{});
      while (deliver()) {
      }
    }
  }
  bool deliver() {
    news reader;
    reader.configure(s.config().value);
    for (const auto& [key, kept] : s.all<cluster::news_key>())
      for (const auto& e : reader.of(key.at, kept.value)) room.take(e);
    const instant now{clock.time_since_epoch()};
    const auto outputs = room.step(now);
    for (const auto& each : outputs) {
      if (const auto* note = std::get_if<mailroom::note>(&each)) {
        REQUIRE(say(command::alert_progress{note->alert, note->up_to}) == refusal::none);
        room.progress(note->alert, note->up_to);
      }
      const auto* call = std::get_if<mailroom::call>(&each);
      if (call == nullptr) continue;
      const auto& e = *call->what;
      const bool refused = refuses(e);
      if (!refused)
        got.push_back(std::string(traits_of(e.type).name) + (e.outage != 0 ? " " + e.fact("outage_state") : "") +
                      (e.repeats > 0 ? " x" + std::to_string(e.repeats) : ""));
      if (!refused && leader_dies_at == got.size()) return elect(), true;
      room.ended(now, call->number, {refused ? "refused" : "", refused});
    }
    return !outputs.empty();
  }
  void crash_and_restart(const char* resource, const char* name) {
    report(name, {command::monitored{resource_name{resource}, 0, false, 7}});
    stop(resource, name), done(resource, name);
    run(resource, name);
    pass(2s);
  }
  void fail_over() {
    lose("n1");
    attempt("n1"), prove("n1");
    run("db", "n2");
    join("n1", 2);
  }
};

TEST_CASE("all-clear: an ordinary failover is four messages, and a new leader repeats only the open call") {
  const words all{"node-lost began", "fenced", "problem-cleared ended", "node-joined"};
  for (std::size_t dies_at = 0; dies_at <= all.size(); ++dies_at) {
    pager p;
    auto expected = all;
    if (dies_at > 0) {
      p.leader_dies_at = dies_at;
      expected.insert(expected.begin() + static_cast<std::ptrdiff_t>(dies_at), all[dies_at - 1]);
    }
    p.fail_over();
    p.pass(20min);
    CHECK(p.got == expected);
  }
}

TEST_CASE("all-clear: a crash loop ends with one message, and no summary follows") {
  pager p;
  for (int i = 0; i < 5; ++i) p.crash_and_restart("db", "n1");
  p.pass(20min);
  // The first outage is brief. Its relapse is critical.
  CHECK(p.got == words{"action-failed", "warning-cleared ended", "action-failed", "problem-raised began",
                       "problem-cleared ended"});
}

TEST_CASE("all-clear: a failed instance that causes no outage is told of too, also across a change of leader") {
  pager p;
  for (int i = 0; i < 2; ++i) p.crash_and_restart("redis", "n2");
  CHECK(p.got == words{"action-failed", "action-succeeded"});
  p.lose("n3");
  p.pass(1s);
  p.elect();
  p.pass(20min);
  CHECK(p.got == words{"action-failed", "action-succeeded", "node-lost", "action-succeeded x1"});
}

TEST_CASE("all-clear: a failure ends also after a cleanup") {
  pager p;
  p.start("redis", "n3");
  p.done("redis", "n3", command::act_end::failed, 1);
  p.stop("redis", "n3"), p.done("redis", "n3");
  p.operator_says(command::cleanup{});
  p.probe("n3", "redis");
  p.run("redis", "n3");
  p.pass(20min);
  CHECK(p.got == words{"action-failed", "action-succeeded"});
}

TEST_CASE("all-clear: a burst of events does not lengthen the pause of a recipient that is down") {
  pager p;
  p.refuses = [](const event&) { return true; };
  p.crash_and_restart("redis", "n2");
  p.fail_over();
  p.pass(5s);
  p.refuses = [](const event&) { return false; };
  p.pass(16s);
  CHECK(p.got.size() == 6);
}

TEST_CASE("all-clear: folded failures of fencing come before the node's return") {
  pager p;
  p.run("redis", "n3");
  p.lose("n3");
  for (int i = 0; i < 3; ++i) {
    REQUIRE(p.attempt("n3") == refusal::none);
    p.say(command::fence_failed{node_name{"n3"}, p.attempt_id("n3"), "no route"}, "n2");
    p.pass(1s);
  }
  p.join("n3", 2);
  p.pass(20min);
  CHECK(p.got == words{"node-lost", "fence-failed", "fence-failed x2", "node-joined"});
}

TEST_CASE("all-clear: a fault that was refused is not delivered after its end") {
  pager p;
  p.refuses = [&](const event& e) { return e.type == agents::alert::event_type::node_lost && p.got.empty(); };
  p.lose("n3");
  p.pass(5s);
  p.join("n3", 2);
  p.pass(20min);
  CHECK(p.got == words{"node-joined"});
}

} // namespace troupe::all_clear_test
