#include "actors/alerts/mailroom.hpp"

#include <doctest/doctest.h>

namespace troupe::mailroom_test {

using namespace alerts;
using namespace std::chrono_literals;

config::alert alert(const char* name, std::vector<std::string> recipients = {}) {
  config::alert a;
  a.name = config::alert_name{name};
  a.program = "/usr/bin/tell";
  a.recipients = std::move(recipients);
  a.events = {config::alert_event::node};
  return a;
}

event lost(std::uint64_t at, std::uint64_t part = 0) {
  event e;
  e.at = log_index{at};
  e.part = part;
  e.node = "n" + std::to_string(at);
  return e;
}

mark told(std::uint64_t all) {
  return {.all = log_index{all}, .waits = false, .ahead = {}};
}

// "mail/boss 12.0" for a call, "mail up to 12 waits (13)" for the log, where one is at 13, "mail: ..." for operators.
struct node {
  mailroom room;
  instant now{};
  std::map<std::string, std::uint64_t> open;

  explicit node(std::vector<config::alert> alerts = {alert("mail")}, bool leads = true) {
    room.configure(alerts, log_index{10});
    room.lead(leads);
  }
  std::vector<std::string> step(duration later = {}) {
    now += later;
    std::vector<std::string> out;
    for (auto& each : room.step(now)) {
      if (auto* c = std::get_if<mailroom::call>(&each)) {
        auto whom = c->how.name.text + (c->recipient.empty() ? "" : "/" + c->recipient);
        open[whom] = c->number;
        out.push_back(whom + " " + std::to_string(c->what->at.value) + "." + std::to_string(c->what->part));
      }
      if (auto* n = std::get_if<mailroom::note>(&each)) {
        out.push_back(n->alert + (n->up_to ? " up to " + std::to_string(n->up_to->all.value) : " is gone"));
        if (n->up_to && n->up_to->waits) out.back() += " waits";
        for (const auto& [key, at] : n->up_to ? n->up_to->ahead : decltype(mark::ahead){})
          out.back() += " (" + std::to_string(at.value) + ")";
        room.progress(n->alert, n->up_to); // the log takes it at once
      }
      if (auto* t = std::get_if<mailroom::trouble>(&each)) out.push_back(t->alert + ": " + t->text);
    }
    return out;
  }
  void end(const std::string& whom, const std::string& why = {}) { room.ended(now, open.at(whom), {why}); }
};
using lines = std::vector<std::string>;

TEST_CASE("one after the other, and the log knows how far") {
  node n;
  CHECK(n.step() == lines{"mail up to 10"});
  n.room.take(lost(10)); // before the alert was configured
  n.room.take(lost(12));
  n.room.take(lost(12, 1));
  CHECK(n.step() == lines{"mail 12.0"});
  n.end("mail");
  CHECK(n.step(1s) == lines{"mail up to 11"}); // 12 is told in part
  CHECK(n.step() == lines{"mail 12.1"});
  n.end("mail");
  CHECK(n.step(1s) == lines{"mail up to 12"});
  CHECK_FALSE(n.room.next_deadline());
}

TEST_CASE("a new leader goes on where the log says, and repeats what was not noted") {
  node old, next({alert("mail")}, false);
  for (auto* each : {&old, &next}) {
    each->step();
    each->room.progress("mail", told(10));
    each->room.take(lost(12));
    each->room.take(lost(13));
  }
  CHECK(old.step() == lines{"mail 12.0"});
  old.end("mail");
  CHECK(old.step(1s) == lines{"mail up to 12"});
  CHECK(old.step() == lines{"mail 13.0"}); // it dies with 13 under way
  next.room.progress("mail", told(12));
  CHECK(next.step().empty());
  next.room.lead(true);
  CHECK(next.step() == lines{"mail 13.0"});
}

TEST_CASE("who hangs delays nobody, and who fails is tried again more and more slowly") {
  node n({alert("mail", {"boss", "me"})});
  n.step();
  n.room.take(lost(12));
  n.room.take(lost(13));
  CHECK(n.step() == lines{"mail/boss 12.0", "mail/me 12.0"});
  n.end("mail/me");
  CHECK(n.step() == lines{"mail up to 10 (12)"});
  CHECK(n.step() == lines{"mail/me 13.0"});
  n.end("mail/me");
  n.end("mail/boss", "exit status 1");
  CHECK(n.step() == lines{"mail/boss 13.0", "mail up to 11 waits (13)"});
  n.end("mail/boss", "exit status 1");
  CHECK(n.step().empty());
  CHECK(n.room.next_deadline() == n.now + first_pause);
  CHECK(n.step(1s) == lines{"mail/boss 12.0"});
  n.end("mail/boss", "exit status 1");
  CHECK(n.step(1s).empty());
  CHECK(n.step(1s) == lines{"mail/boss 12.0"});
  n.end("mail/boss", "exit status 1");
  CHECK(n.step() == lines{"mail: Alert mail does not reach recipient 1 of 2: exit status 1"});
  CHECK(n.step(4s) == lines{"mail/boss 12.0"});
  n.end("mail/boss");
  CHECK(n.step(1s) == lines{"mail: ", "mail up to 12 (13)"});
  CHECK(n.step() == lines{"mail/boss 13.0"});
}

TEST_CASE("only the other alerts report that an alert fails") {
  node n({alert("chat"), alert("mail")});
  n.step();
  auto failing = lost(11);
  failing.facts = {{"finding", "alert-failing"}, {"name", "mail"}};
  n.room.take(failing);
  CHECK(n.step() == lines{"chat 11.0"});
}

TEST_CASE("a new leader does not repeat to all what one has missed") {
  node n({alert("mail", {"boss", "me"})}, false);
  n.room.progress("mail", mark{.all = log_index{11}, .waits = true, .ahead = {{key_of("me"), log_index{13}}}});
  n.room.take(lost(12));
  n.room.take(lost(13));
  n.room.lead(true);
  CHECK(n.step() == lines{"mail/boss 12.0"});
}

TEST_CASE("a new leader that never heard what somebody waits for says so") {
  node n({alert("mail")}, false);
  n.room.progress("mail", mark{.all = log_index{11}, .waits = true, .ahead = {}});
  n.room.hears_from(log_index{20});
  n.room.take(lost(21));
  n.room.lead(true);
  CHECK(n.step() ==
        lines{"mail 21.0", "mail: Alert mail may have missed events from history entry 12 until this node started"});
}

TEST_CASE("after a day it is given up, and told") {
  node n;
  n.step();
  n.room.take(lost(12));
  for (auto end = n.now + retry_for; n.now < end; n.step(longest_pause))
    if (n.open.contains("mail")) n.end("mail", "no route");
  n.end("mail", "no route");
  auto said = n.step(longest_pause);
  REQUIRE(!said.empty());
  CHECK(said.front() == "mail: Alert mail dropped 1 undelivered event");
  CHECK(n.step(report_losses_for + 1s).front() == "mail: "); // nobody has to do anything about it any more
}

TEST_CASE("only so many are kept") {
  node n;
  n.step();
  for (std::uint64_t at = 11; at <= 11 + max_kept; ++at) n.room.take(lost(at));
  auto said = n.step(1s);
  CHECK(said == lines{"mail 12.0", "mail: Alert mail dropped 1 undelivered event", "mail up to 11"});
  n.room.take(lost(12 + max_kept));
  CHECK(n.step().empty()); // each word of it is a command in the log
  CHECK(n.room.next_deadline() <= n.now + trouble_every);
  CHECK(n.step(trouble_every).front() == "mail: Alert mail dropped 2 undelivered events");
}

TEST_CASE("an alert that is gone leaves nothing in the log; one that is new is told nothing old") {
  node n({alert("mail"), alert("sms")});
  n.step();
  n.room.configure({alert("mail", {"boss"})}, log_index{20});
  n.room.take(lost(15));
  n.room.take(lost(21));
  CHECK(n.step(1s) == lines{"mail/boss 21.0", "sms is gone", "mail up to 20"});
}

TEST_CASE("a node sends and retries its loss of quorum without leading") {
  node n;
  n.step();
  n.room.take(lost(12));
  auto e = lost(10, 77);
  e.type = agents::alert::event_type::quorum_lost;
  e.is_local = true;
  n.room.take(e);
  n.room.lead(false);
  CHECK(n.step() == lines{"mail 10.77"});
  n.end("mail", "no route");
  n.room.progress("mail", told(12));
  CHECK(n.room.next_deadline() == n.now + first_pause);
  CHECK(n.step(first_pause) == lines{"mail 10.77"});
}

TEST_CASE("filtered events count as done, and a held repeat does not") {
  auto a = alert("mail");
  a.min_severity = config::alert_severity::warning;
  a.fold_repeats = 1min;
  node n({a});
  n.step();
  n.room.take({.at = log_index{11}, .type = agents::alert::event_type::node_joined});
  CHECK(n.step(1s) == lines{"mail up to 11"});
  for (auto at : {12U, 13U, 14U}) n.room.take({.at = log_index{at}, .type = agents::alert::event_type::fence_failed});
  CHECK(n.step() == lines{"mail 12.0"});
  n.end("mail");
  CHECK(n.step(1s) == lines{"mail up to 13"});
  CHECK(n.step(1min) == lines{"mail 14.0"});
}

TEST_CASE("a failure does not reveal the token in a recipient's URL") {
  const std::string url = "https://chat.example/T0/B0/TOKENTOKEN";
  node n({alert("chat", {url})});
  n.room.take(lost(12));
  for (int i = 0; i < 3; ++i) {
    n.step(longest_pause);
    n.end("chat/" + url, "no route");
  }
  CHECK(n.step() == lines{"chat: Alert chat does not reach its recipient: no route"});
}

TEST_CASE("the report of a failing alert names a recipient only by its position") {
  node n({alert("sms", {"015550100", "015550199"})});
  n.room.take(lost(12));
  n.step(longest_pause);
  n.end("sms/015550100");
  for (int i = 0; i < 3; ++i) {
    if (i > 0) n.step(longest_pause);
    n.end("sms/015550199", "015550199 is unknown");
  }
  CHECK(std::ranges::contains(n.step(), "sms: Alert sms does not reach recipient 2 of 2: (secret) is unknown"));
}

} // namespace troupe::mailroom_test
