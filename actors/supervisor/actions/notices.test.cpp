// Rounds of notices, as ready() arranges them: what goes out, in which order, and who is not waited for.
#include "actors/supervisor/actions/notices.hpp"

#include "actors/cluster/attributes/attributes.hpp"
#include "actors/cluster/testing/script.hpp"
#include "actors/supervisor/actions/ready.hpp"

#include <doctest/doctest.h>

namespace troupe::supervisor::notices_test {

using cluster::test::script;
using config::action;
using config::role;
using lines = std::vector<std::string>;

config::cluster with_redis() {
  auto c = cluster::test::three_nodes();
  auto redis = c.resources[1];
  redis.clone = config::clone_options{.max = {}, .notify = true};
  c.resources = {redis};
  return c;
}

const resource_name redis{"redis"};

// Three nodes; what is due goes into the log, and the nodes do as they are told when a test says so.
struct stage : script {
  readiness ready;
  explicit stage(const config::cluster& with = with_redis(), std::uint32_t level = known_level)
    : script(with, level) {
    for (auto n : {"n1", "n2", "n3"}) {
      join(n);
      for (auto& r : with.resources) probe(n, r.name.text.c_str());
    }
    ready.begin(s);
  }
  void note() { ready.note(s, {s.index(), s.now(), changes_of(s, last.touched), {}}); }

  void assign(std::vector<const char*> nodes, const char* promoted = "") {
    command::assignment a{redis, {}};
    for (auto n : nodes)
      a.places.push_back({node_name{n}, 0, std::string(promoted) == n ? role::promoted : role::started});
    CHECK(say(command::assigned{{a}}) == refusal::none);
    note();
  }
  const cluster::notices* open() const {
    auto* found = s.find(cluster::notices_key{redis});
    return found ? &found->value : nullptr;
  }
  // "begin start", "turn before", "start n1".
  lines go() {
    static constexpr const char* stages[] = {"before", "acting", "after"};
    lines out;
    for (auto& a : ready.take(s))
      for (auto& st : a.steps) {
        std::string text;
        if (auto* act = std::get_if<command::act>(&st.what))
          text = std::string(name_of(act->action)) + " " + st.at.node.text;
        if (auto* b = std::get_if<command::notice_begun>(&st.what))
          text = "begin " + std::string(name_of(b->operation));
        if (auto* t = std::get_if<command::notice_turned>(&st.what))
          text = std::string("turn ") + stages[static_cast<int>(t->from)];
        CHECK_MESSAGE(say(st.what) == refusal::none, text);
        note();
        out.push_back(text);
      }
    return out;
  }
  void told(const char* n) {
    report(n, {command::notified{redis, 0, open()->id, open()->stage}});
    note();
  }
  void told_all() {
    for (auto n : {"n1", "n2", "n3"})
      if (open() && open()->asked.contains(node_name{n})) told(n);
  }
  void end(const char* n, command::act_end how = command::act_end::ok, int code = 0) {
    CHECK(done("redis", n, how, code) == refusal::none);
    note();
  }
  // Everybody does as told, until nothing is due.
  lines settle() {
    lines all;
    for (int i = 0; i < 60; ++i) {
      auto now = go();
      all.insert(all.end(), now.begin(), now.end());
      bool moved = !now.empty();
      if (open() && !open()->asked.empty()) told_all(), moved = true;
      for (auto n : {"n1", "n2", "n3"})
        if (auto* h = held("redis", n); h && h->open) end(n), moved = true;
      if (!moved) return all;
    }
    FAIL("it never comes to rest");
    return all;
  }
};

std::vector<std::string> nodes_of(const std::vector<command::placement>& places) {
  std::vector<std::string> out;
  for (auto& p : places) out.push_back(p.node.text);
  return out;
}

TEST_CASE("an instance whose start has failed is notified before its own stop, and of nothing else") {
  for (const auto level : {oldest_level, known_level}) {
    stage c(with_redis(), level);
    c.assign({"n1"});
    c.settle();
    c.assign({"n1", "n2"});
    while (c.held("redis", "n2") == nullptr) c.go(), c.told_all();
    c.end("n2", command::act_end::failed, 1);
    lines asked;
    for (int step = 0; step < 20 && c.held("redis", "n2") != nullptr && !c.held("redis", "n2")->open; ++step) {
      if (c.open() && c.open()->asked.contains(node_name{"n2"})) asked.emplace_back(name_of(c.open()->operation));
      c.told_all();
      c.go();
    }
    CHECK(asked == (level == known_level ? lines{"stop"} : lines{}));
    REQUIRE(c.held("redis", "n2")->open);
  }
}

TEST_CASE("who is demoted for a failure, and is to be promoted again, is named as both in both rounds") {
  stage c;
  c.assign({"n1", "n2", "n3"}, "n1");
  c.settle();
  c.report("n1", {command::monitored{redis, 0, false, 9, "crashed", config::consequence::demote}});
  c.note();
  for (std::string act : {"demote", "promote"}) {
    REQUIRE(c.go() == lines{"begin " + act});
    CHECK(nodes_of(c.open()->what.demoting) == lines{"n1"});
    CHECK(nodes_of(c.open()->what.promoting) == lines{"n1"});
    CHECK(c.open()->what.stopping.empty());
    c.told_all();
    c.go();
    REQUIRE(c.go() == lines{act + " n1"});
    c.end("n1");
    c.go();
    c.told_all();
    c.go();
  }
  CHECK(c.go().empty());
}

TEST_CASE("nobody is told before the first start, all are after it; promotion is a round of its own") {
  stage c;
  c.assign({"n1", "n2", "n3"}, "n1");
  CHECK(c.settle() == lines{"begin start", "start n1", "start n2", "start n3", "turn acting", "turn after",
                            "begin promote", "turn before", "promote n1", "turn acting", "turn after"});
  CHECK_FALSE(c.open());
}

TEST_CASE("a promotion waits until all have been told, and the round until it is done") {
  stage c;
  c.assign({"n1", "n2"});
  c.settle();
  c.assign({"n1", "n2"}, "n2");
  CHECK(c.go() == lines{"begin promote"});
  CHECK(c.go().empty());
  CHECK(c.ready.waiting().at(redis).front().why == hold::notices);
  c.told("n1");
  CHECK(c.go().empty());
  CHECK(text_of(c.ready.waiting().at(redis).front()).ends_with("are being notified; the instance on n2 has not answered yet"));
  c.told("n2");
  CHECK(c.go() == lines{"turn before"});
  CHECK(c.go() == lines{"promote n2"});
  CHECK(c.go().empty());
  c.end("n2");
  CHECK(c.go() == lines{"turn acting"});
  CHECK(c.go().empty());
  c.told("n2");
  c.told("n1");
  CHECK(c.go() == lines{"turn after"});
  CHECK(c.go().empty());
}

TEST_CASE("what is to be done is told of: this round's part and the later ones'") {
  stage c;
  c.assign({"n1", "n2"}, "n1");
  c.settle();
  c.assign({"n2", "n3"}, "n3");
  CHECK(c.go() == lines{"begin demote"});
  auto& what = c.open()->what;
  CHECK(nodes_of(what.demoting) == lines{"n1"});
  CHECK(nodes_of(what.stopping) == lines{"n1"});
  CHECK(nodes_of(what.starting) == lines{"n3"});
  CHECK(nodes_of(what.promoting) == lines{"n3"});
  CHECK(nodes_of(c.open()->active) == lines{"n1", "n2"});
  CHECK(c.open()->active[0].role == role::promoted);
  c.told_all();
  CHECK(c.settle() == lines{"turn before", "demote n1", "turn acting", "turn after", "begin stop", "turn before",
                            "stop n1", "turn acting", "turn after", "begin start", "turn before", "start n3",
                            "turn acting", "turn after", "begin promote", "turn before", "promote n3", "turn acting",
                            "turn after"});
}

TEST_CASE("the notices of a promotion go back to before the demotion that announced it") {
  stage c;
  c.assign({"n1", "n2"}, "n1");
  c.settle();
  auto until_promotion = [&] {
    for (int i = 0; i < 60 && !(c.open() && c.open()->operation == action::promote); ++i) {
      c.told_all();
      for (auto n : {"n1", "n2", "n3"})
        if (auto* h = c.held("redis", n); h && h->open) c.end(n);
      c.go();
    }
    REQUIRE(c.open());
  };
  auto primaries = [&] {
    auto all = c.open()->active;
    std::erase_if(all, [](auto& p) { return p.role != role::promoted; });
    return nodes_of(all);
  };
  auto dies = [&] {
    c.report("n1", {command::monitored{redis, 0, false, 9, "crashed"}});
    c.note();
  };
  SUBCASE("a primary that is recovered in place") {
    dies();
    until_promotion();
    CHECK(primaries() == lines{"n1"});
    auto& what = c.open()->what;
    for (auto& list : {what.demoting, what.stopping, what.starting, what.promoting}) CHECK(nodes_of(list) == lines{"n1"});
  }
  SUBCASE("a planned move, beside a start that comes later") {
    c.assign({"n1", "n2", "n3"}, "n2");
    until_promotion();
    CHECK(primaries() == lines{"n1"});
    CHECK(nodes_of(c.open()->what.demoting) == lines{"n1"});
    CHECK(c.open()->what.stopping.empty());
    CHECK(c.open()->what.starting.empty());
  }
  SUBCASE("not if another one is promoted than was announced") {
    dies();
    CHECK(c.go() == lines{"begin demote"});
    c.assign({"n1", "n2"}, "n2");
    until_promotion();
    CHECK(primaries().empty());
  }
  SUBCASE("not to a promotion that had failed") {
    c.assign({"n1", "n2"}, "n2");
    until_promotion();
    c.told_all();
    c.go();
    REQUIRE(c.go() == lines{"promote n2"});
    c.end("n2", command::act_end::failed);
    c.go();
    until_promotion();
    CHECK(primaries().empty());
  }
  c.settle();
  CHECK(c.s.all<cluster::succession_key>().empty());
}

TEST_CASE("nobody is told after a demotion that has failed, unless it found nothing running and none offers to follow") {
  stage c;
  c.assign({"n1", "n2"}, "n1");
  c.settle();
  c.assign({"n1", "n2"}, "n2");
  CHECK(c.go() == lines{"begin demote"});
  c.told_all();
  CHECK(c.go() == lines{"turn before"});
  CHECK(c.go() == lines{"demote n1"});
  SUBCASE("it may still be promoted") {
    c.end("n1", command::act_end::failed, 1);
    CHECK(c.go() == lines{"turn acting"});
  }
  SUBCASE("it is dead, and the other one has a score") {
    c.say(command::attributes{{{node_name{"n2"}, command::lifetime::reboot, "master-redis", "1"}}}, "n2");
    c.end("n1", command::act_end::failed, 7);
    CHECK(c.go() == lines{"turn acting"});
  }
  SUBCASE("it is dead") {
    c.end("n1", command::act_end::failed, 7);
    CHECK(c.go() == lines{"turn acting"});
    REQUIRE(c.open());
    c.told_all();
    CHECK(c.go() == lines{"turn after"});
  }
  CHECK(c.go() == lines{"begin stop"});
}

TEST_CASE("nobody is told after a promotion that has failed, or whose node was lost") {
  stage c;
  c.assign({"n1", "n2"});
  c.settle();
  c.assign({"n1", "n2"}, "n2");
  c.go();
  c.told_all();
  c.go();
  CHECK(c.go() == lines{"promote n2"});
  SUBCASE("failed") {
    c.end("n2", command::act_end::failed);
  }
  SUBCASE("lost") {
    c.lose("n2");
    c.note();
  }
  CHECK(c.go() == lines{"turn acting"});
  CHECK_FALSE(c.open());
}

TEST_CASE("a round stays open while what all were told of has to wait again, but not if something else is due") {
  stage c;
  c.assign({"n1", "n2"});
  c.settle();
  c.assign({"n1", "n2"}, "n2");
  CHECK(c.go() == lines{"begin promote"});
  c.told("n1");
  c.told("n2");
  c.join("n3", 2); // nobody has looked there yet: one may be promoted
  c.note();
  CHECK(c.go() == lines{"turn before"});
  CHECK(c.go().empty());
  SUBCASE("until somebody has looked") {
    c.probe("n3", "redis");
    c.note();
    CHECK(c.go() == lines{"promote n2"});
  }
  SUBCASE("or something else comes up") {
    c.report("n1", {command::monitored{redis, 0, false, 7, "gone"}});
    c.note();
    CHECK(c.go() == lines{"turn acting"});
    CHECK(c.go() == lines{"begin stop"}); // no promotion has happened, so none is announced
  }
}

TEST_CASE("a promotion that is due does not wait for the start of another instance") {
  stage c;
  c.assign({"n1", "n2"});
  c.settle();
  c.assign({"n1", "n2", "n3"}, "n2");
  CHECK(c.settle() == lines{"begin promote", "turn before", "promote n2", "turn acting", "turn after", "begin start",
                            "turn before", "start n3", "turn acting", "turn after"});
}

TEST_CASE("a daemon that is back before it has told its instance is asked anew") {
  stage c;
  c.assign({"n1", "n2"});
  c.settle();
  c.assign({"n1", "n2"}, "n2");
  c.go();
  c.told("n2");
  c.join("n1");
  c.note();
  CHECK(c.go().empty());
  CHECK(c.open()->asked.at(node_name{"n1"}) == c.session("n1"));
}

TEST_CASE("who is lost is not waited for") {
  stage c;
  c.assign({"n1", "n2"});
  c.settle();
  c.assign({"n1", "n2"}, "n2");
  c.go();
  c.told("n2");
  CHECK(c.go().empty());
  c.lose("n1");
  c.note();
  // n1 may still be promoted for all that is known of its past: it never was, so n2 has room.
  CHECK(c.go() == lines{"turn before"});
  CHECK(c.go() == lines{"promote n2"});
}

TEST_CASE("the others are told of who went with its node, before anything is started in its place") {
  stage c;
  c.assign({"n1", "n2"});
  c.settle();
  c.lose("n1");
  c.note();
  c.assign({"n2", "n3"});
  CHECK(c.settle() == lines{"begin start", "turn before", "start n3", "turn acting", "turn after"});
  c.join("n1", 2);
  c.note();
  c.probe("n1", "redis");
  c.note();
  c.assign({"n1", "n2", "n3"});
  CHECK(c.go() == lines{"begin stop"});
  REQUIRE(c.open());
  CHECK(c.open()->stage == command::notice_stage::after);
  CHECK(nodes_of(c.open()->what.stopping) == lines{"n1"});
  CHECK(nodes_of(c.open()->what.starting) == lines{"n1"});
  CHECK(c.go().empty());
  c.told_all();
  CHECK(c.settle() == lines{"turn after", "begin start", "turn before", "start n1", "turn acting", "turn after"});
}

TEST_CASE("the others are told of who has ended while its daemon was away") {
  stage c;
  c.assign({"n1", "n2"});
  c.settle();
  c.join("n2");
  c.note();
  c.probe("n2", "redis");
  c.note();
  CHECK(c.go() == lines{"begin stop"});
  REQUIRE(c.open());
  CHECK(c.open()->stage == command::notice_stage::after);
  CHECK(nodes_of(c.open()->what.stopping) == lines{"n2"});
}

TEST_CASE("an address stays with its primary while the round for that one's demotion cannot begin") {
  auto with = with_redis();
  auto address = cluster::test::three_nodes().resources[0];
  with.resources.insert(with.resources.begin(), address);
  with.orders = {{.first = "redis", .first_action = action::promote, .then = "db"}};
  stage c(with);
  c.assign({"n1", "n2"}, "n1");
  c.settle();
  c.run("db", "n1");
  c.ready.begin(c.s);
  c.assign({"n1", "n2", "n3"}, "n1");
  CHECK(c.go() == lines{"begin start"});
  c.told_all();
  CHECK(c.go() == lines{"turn before"});
  CHECK(c.go() == lines{"start n3"});
  c.assign({"n1", "n2", "n3"}, "n2");
  c.say(command::assigned{{{address.name, {{node_name{"n2"}}}}}});
  c.note();
  CHECK(c.go().empty());
  c.end("n3");
  CHECK(c.go() == lines{"stop n1", "turn acting"});
  CHECK(c.held("db", "n1")->open);
}

TEST_CASE("a round of starts ends early when one has gone with its node: that is told before it starts again") {
  stage c;
  c.assign({"n1"});
  c.settle();
  c.assign({"n1", "n2", "n3"});
  CHECK(c.go() == lines{"begin start"});
  c.told_all();
  CHECK(c.go() == lines{"turn before"});
  CHECK(c.go() == lines{"start n2", "start n3"});
  c.end("n2");
  c.end("n3");
  c.join("n2", 2);
  c.probe("n2", "redis");
  c.note();
  CHECK(c.go() == lines{"turn acting"});
  c.told_all();
  CHECK(c.go() == lines{"turn after"});
  CHECK(c.go() == lines{"begin stop"});
}

TEST_CASE("of who went with its node nobody is told before all have looked: a system may have started one") {
  stage c;
  c.assign({"n1"});
  c.settle();
  c.join("n2", 2);
  c.join("n1", 2);
  c.probe("n1", "redis");
  c.note();
  CHECK(c.go().empty());
  c.probe("n2", "redis", command::finding::started);
  c.note();
  CHECK(c.go() == lines{"begin stop"});
  REQUIRE(c.open());
  CHECK(c.open()->asked.contains(node_name{"n2"}));
}

TEST_CASE("who is found failed after a boot is told of its own stop, and that it will be started again") {
  stage c;
  c.assign({"n1"});
  c.join("n1", 2);
  c.note();
  c.probe("n1", "redis", command::finding::failed);
  c.note();
  CHECK(c.go() == lines{"begin stop"});
  REQUIRE(c.open());
  CHECK(c.open()->asked.contains(node_name{"n1"}));
  CHECK(nodes_of(c.open()->what.starting) == lines{"n1"});
  CHECK(c.go().empty());
  c.told("n1");
  CHECK(c.go() == lines{"turn before"});
  CHECK(c.go() == lines{"stop n1"});
}

TEST_CASE("who was thought to run and is found not to is not waited for") {
  stage c;
  c.assign({"n1", "n2"});
  c.settle();
  c.assign({"n1", "n2"}, "n2");
  REQUIRE(c.go() == lines{"begin promote"});
  c.join("n1"); // its daemon was restarted, and nobody has looked yet
  c.note();
  c.told("n2");
  CHECK(c.go().empty());
  c.probe("n1", "redis");
  c.note();
  CHECK(c.go() == lines{"turn before"});
}

TEST_CASE("a promotion waits for the probe of every replica, also if its node is lost") {
  for (bool is_lost : {false, true}) {
    stage c;
    c.assign({"n1", "n2"});
    c.settle();
    c.join("n1");
    if (is_lost) c.lose("n1");
    c.note();
    c.assign({"n1", "n2"}, "n2");
    CHECK(c.go().empty());
    if (is_lost) continue;
    c.probe("n1", "redis", command::finding::started);
    c.note();
    CHECK(c.go() == lines{"begin promote"});
  }
}

TEST_CASE("a round whose start failed is over, and what the failure asks for is the next") {
  stage c;
  c.assign({"n1", "n2"});
  c.settle();
  c.assign({"n1", "n2", "n3"});
  CHECK(c.go() == lines{"begin start"});
  c.told_all();
  c.go();
  CHECK(c.go() == lines{"start n3"});
  c.end("n3", command::act_end::failed);
  CHECK(c.go() == lines{"turn acting"});
  c.told_all();
  CHECK(c.go() == lines{"turn after"});
  CHECK(c.go() == lines{"begin stop"});
}

TEST_CASE("a start that fails again and again does not keep the others waiting") {
  stage c;
  c.assign({"n1", "n2"}, "n1");
  c.settle();
  c.assign({"n1", "n2", "n3"}, "n1");
  for (int failed = 0; failed < 2; ++failed)
    for (int i = 0; i < 20 && (!c.held("redis", "n3") || !c.held("redis", "n3")->open ||
                               c.held("redis", "n3")->open->action != action::start);
         ++i) {
      c.go();
      if (c.open()) c.told_all();
      auto* h = c.held("redis", "n3");
      if (!h || !h->open) continue;
      c.end("n3", h->open->action == action::start ? command::act_end::failed : command::act_end::ok);
    }
  // Until the round of the next start is open, and its start due: pacing would hold that back now.
  for (int i = 0; i < 20 && !(c.open() && c.open()->operation == action::start &&
                              c.open()->stage == command::notice_stage::before);
       ++i) {
    auto* h = c.held("redis", "n3");
    if (h && h->open) c.end("n3", h->open->action == action::start ? command::act_end::failed : command::act_end::ok);
    c.go();
    if (c.open() && c.open()->operation != action::start) c.told_all();
  }
  REQUIRE(c.open());
  c.report("n1", {command::monitored{redis, 0, false, 7, "gone"}}); // now n1 needs a demote
  c.note();
  c.told_all();
  CHECK(c.go() == lines{"turn before"});
  CHECK(c.go() == lines{"turn acting"}); // without the start
  c.told_all();
  CHECK(c.go() == lines{"turn after"});
  CHECK(c.go() == lines{"begin demote"});
}

TEST_CASE("when notify is taken back, the rounds go on until the instances have stopped") {
  stage c;
  c.assign({"n1", "n2"});
  c.settle();
  c.assign({"n1", "n2"}, "n1");
  CHECK(c.go() == lines{"begin promote"});
  auto quiet = with_redis();
  quiet.resources[0].clone->notify = false;
  CHECK(c.say(command::config_set{c.s.version_of(cluster::configuration_key{}), quiet}) == refusal::none);
  c.note();
  CHECK(c.settle() == lines{"turn before", "promote n1", "turn acting", "turn after"});
  c.assign({});
  CHECK(c.settle().front() == "begin demote");
  c.assign({"n1", "n2"}, "n2");
  CHECK(c.settle() == lines{"start n1", "start n2", "promote n2"});
}

// --- lost primaries ---

// n1 is the primary, and only it has a score.
struct with_primary : stage {
  const cluster::attribute_key score_of_n1{node_name{"n1"}, command::lifetime::reboot, promotion_attribute(redis)};

  explicit with_primary(std::uint32_t level = known_level)
    : stage(with_redis(), level) {
    assign({"n1", "n2", "n3"}, "n1");
    settle();
    say(command::attributes{{{score_of_n1.node, score_of_n1.lasts, score_of_n1.name, "100"}}});
  }
  void accept(refusal answer) {
    REQUIRE(answer == refusal::none);
    note();
  }
  void fence(const char* n) {
    accept(lose(n));
    accept(attempt(n));
    accept(prove(n));
  }
  void fails_on(const char* n) {
    accept(report(n, {command::notified{redis, 0, open()->id, open()->stage, true}}));
  }
  // The primary is fenced, and the announcement fails on n3.
  void block() {
    fence("n1");
    assign({"n2", "n3"}, "n2");
    REQUIRE(go() == lines{"begin demote"});
    told("n2");
    fails_on("n3");
    ready.set_time(clock);
    REQUIRE(settle() == lines{"turn after", "begin stop", "turn after"});
  }
  void pass(std::chrono::milliseconds time) {
    clock += time;
    ready.set_time(clock);
  }
};

const lines promotion_of_n2{"begin promote", "turn before", "promote n2", "turn acting", "turn after"};

TEST_CASE("a lost primary is announced as demoted, then as stopped, and keeps its score until then") {
  with_primary c;
  bool keeps_score = false;
  SUBCASE("fenced") {
    c.fence("n1");
  }
  SUBCASE("rebooted") {
    c.accept(c.join("n1", 2));
    c.accept(c.probe("n1", "redis"));
  }
  SUBCASE("found missing") {
    c.accept(c.join("n1"));
    c.accept(c.probe("n1", "redis"));
    keeps_score = true; // its boot goes on
  }
  c.assign({"n2", "n3"}, "n2");
  CHECK(c.act(action::promote, "redis", "n2") == refusal::stale_if);
  REQUIRE(c.go() == lines{"begin demote"});
  CHECK(c.open()->stage == command::notice_stage::after);
  CHECK(nodes_of(c.open()->what.demoting) == lines{"n1"});
  CHECK(c.open()->active.back() == command::placement{node_name{"n1"}, 0, role::promoted});
  c.told_all();
  CHECK(c.s.find(c.score_of_n1));
  CHECK(cluster::promotion_score(c.s, redis, node_name{"n1"}).has_value() == keeps_score);
  CHECK(c.go() == lines{"turn after"});
  CHECK((c.s.find(c.score_of_n1) != nullptr) == keeps_score);
  REQUIRE(c.go() == lines{"begin stop"});
  c.told_all();
  c.go();
  // pgsqlms would take a promotion that names the old primary for a switchover.
  REQUIRE(c.go() == lines{"begin promote"});
  CHECK(c.open()->what.demoting.empty());
  CHECK(nodes_of(c.open()->active) == lines{"n2", "n3"});
  CHECK_FALSE(c.s.find(cluster::untold_key{redis}));
}

TEST_CASE("no demotion is announced for a lost replica, at level 12, or beside a new primary") {
  SUBCASE("a replica") {
    with_primary c;
    c.fence("n3");
    CHECK(c.go() == lines{"begin stop"});
  }
  SUBCASE("level 12") {
    with_primary c(12);
    c.fence("n1");
    CHECK_FALSE(c.s.find(c.score_of_n1));
    CHECK(c.go() == lines{"begin stop"});
  }
  SUBCASE("the primary has started with its node") {
    with_primary c;
    c.accept(c.join("n1", 2));
    CHECK(c.go().empty());
    c.accept(c.probe("n1", "redis", command::finding::promoted));
    CHECK_FALSE(c.s.find(c.score_of_n1));
    CHECK(c.go() == lines{"begin stop"});
  }
}

TEST_CASE("the announcement waits for the end of a maintenance") {
  with_primary c;
  command::directive maintenance{.kind = command::directive_kind::maintenance, .subject = "redis"};
  c.accept(c.operator_says(maintenance));
  c.accept(c.join("n1", 2));
  c.accept(c.probe("n1", "redis"));
  CHECK(c.settle() == lines{"begin stop", "turn after"});
  maintenance.lifted = true;
  c.accept(c.operator_says(maintenance));
  for (auto n : {"n1", "n2", "n3"})
    c.accept(c.probe(n, "redis", n[1] == '1' ? command::finding::not_held : command::finding::started));
  CHECK(c.go() == lines{"begin demote"});
}

TEST_CASE("a failed announcement is repeated with a pause, only where it has failed, and nothing is promoted") {
  using namespace std::chrono_literals;
  with_primary c;
  c.block();
  for (auto pause : {1s, 2s, 4s, 8s, 10s, 10s}) {
    CHECK(c.ready.waiting().at(redis).front().why == hold::demotion_notice);
    CHECK(c.ready.next_pause_end() == c.clock + pause);
    c.pass(pause - 1ms);
    CHECK(c.go().empty());
    c.pass(1ms);
    REQUIRE(c.go() == lines{"begin demote"});
    CHECK(c.open()->asked.size() == 1);
    c.fails_on("n3");
    CHECK(c.settle() == lines{"turn after"});
  }
  CHECK(c.s.find(c.score_of_n1));
  c.pass(10s);
  REQUIRE(c.go() == lines{"begin demote"});
  c.told("n3");
  CHECK(c.go() == lines{"turn after"});
  CHECK(c.settle() == promotion_of_n2);
  CHECK_FALSE(c.s.find(c.score_of_n1));
}

TEST_CASE("a failed announcement holds up no start or stop, and ends with its instance or by an operator's command") {
  with_primary c;
  c.block();
  SUBCASE("it is stopped") {
    c.assign({"n2"}, "n2");
    c.pass(std::chrono::seconds{1});
    CHECK(c.go() == lines{"begin stop"});
  }
  SUBCASE("its node is fenced") {
    c.accept(c.lose("n3"));
    c.assign({"n2"}, "n2");
    c.pass(std::chrono::seconds{1});
    CHECK(c.settle().empty());
    c.accept(c.attempt("n3"));
    c.accept(c.prove("n3"));
  }
  SUBCASE("the old primary starts again") {
    c.pass(std::chrono::minutes{1});
    c.accept(c.join("n1", 2));
    c.accept(c.probe("n1", "redis"));
    c.assign({"n1", "n2", "n3"}, "n2");
    CHECK(c.go() == lines{"begin start"});
  }
  SUBCASE("the loss is accepted") {
    c.accept(c.operator_says(command::loss_accepted{redis, node_name{"n2"}}));
  }
  c.settle();
  CHECK(c.held("redis", "n2")->role == role::promoted);
  CHECK_FALSE(c.s.find(c.score_of_n1));
  CHECK_FALSE(c.s.find(cluster::untold_key{redis}));
}

TEST_CASE("a failed notification after a real demotion also holds up the promotion, unless it is the old primary's") {
  for (std::string failing : {"n1", "n3"}) {
    with_primary c;
    c.ready.set_time(c.clock);
    c.assign({"n1", "n2", "n3"}, "n2");
    REQUIRE(c.go() == lines{"begin demote"});
    c.told_all();
    c.go();
    REQUIRE(c.go() == lines{"demote n1"});
    c.end("n1");
    c.go();
    c.fails_on(failing.c_str());
    c.told_all();
    CHECK(c.go() == lines{"turn after"});
    if (failing == "n3") {
      CHECK(c.go().empty());
      c.pass(std::chrono::seconds{1});
      REQUIRE(c.go() == lines{"begin demote"});
      c.told("n3");
      c.go();
    }
    REQUIRE(c.go() == lines{"begin promote"});
    CHECK(nodes_of(c.open()->what.demoting) == lines{"n1"}); // still a switchover
  }
}

} // namespace troupe::supervisor::notices_test
