// The picture, read from the state that the kernel made of real commands.
#include "actors/cluster/testing/script.hpp"
#include "actors/resource/bench.hpp"
#include "actors/resource/node_view.hpp"

#include <doctest/doctest.h>

namespace troupe::resource::view_test {

using cluster::test::mark;
using cluster::test::script;
using config::action;

namespace {

// A view of n1 that follows the script by deltas, as the ledger sends them.
struct followed {
  script s;
  node_view view{node_name{"n1"}, boot_id{mark(1)}};

  followed() { view.take(s.s); }
  void follow() {
    auto d = cluster::delta{s.s.index(), s.s.now(), cluster::changes_of(s.s, s.last.touched), {}};
    view.take(d);
  }
  template <class Do>
  void after(Do what) {
    what();
    REQUIRE(s.last.answer.refused == refusal::none);
    follow();
  }
  // n1 in its session with db and redis looked for.
  void settle() {
    for (auto name : {"n1", "n2", "n3"}) {
      after([&] { s.join(name); });
      after([&] { s.probe(name, "db"); });
      after([&] { s.probe(name, "redis"); });
    }
    view.session_is(s.session("n1"));
    view.changes();
  }
  // "db: start 12" ...
  std::string changes() {
    std::string out;
    for (auto& p : view.changes()) out += (out.empty() ? "" : "; ") + slice_of(p.what) + ": " + words(p.now);
    return out;
  }
  static std::string words(const wanted& w) {
    if (w.session.value == 0) return "no session";
    std::string out;
    if (w.probe) out += " probe";
    if (w.act)
      out += std::string(w.act->withdrawn ? " withdrawn " : " act ") + (w.act->action == action::start  ? "start"
                                                                        : w.act->action == action::stop ? "stop"
                                                                                                        : "other");
    if (w.tell) out += w.tell->stage == command::notice_stage::after ? " tell-after" : " tell-before";
    if (w.watch) out += w.watch->healthy ? " watch" : " watch-unhealthy";
    if (w.watch && w.watch->role == config::role::promoted) out += "-promoted";
    if (w.watch && w.watch->maintained) out += "-maintained";
    return out.empty() ? (w.held ? "held" : "nothing") : out.substr(1);
  }
};

} // namespace

TEST_CASE("nothing is wanted before the session is known to be ours") {
  followed f;
  f.after([&] { f.s.join("n1"); });
  CHECK(f.changes() == "");
  CHECK(f.view.here() == standing::none);
  f.view.session_is(f.s.session("n1"));
  CHECK(f.view.here() == standing::active);
  CHECK(f.changes() == "db: probe; redis: probe");
  f.after([&] { f.s.probe("n1", "db"); });
  CHECK(f.changes() == "db: nothing");
}

TEST_CASE("from an act to a running service, with its definition") {
  followed f;
  f.settle();
  f.after([&] { f.s.start("db", "n1"); });
  CHECK(f.changes() == "db: act start");
  CHECK(f.view.is_open({resource_name{"db"}, 0}, f.s.open_act("db", "n1")));
  f.after([&] { f.s.say(command::withdraw{script::cell("db", "n1"), f.s.open_act("db", "n1")}); });
  CHECK(f.changes() == "db: withdrawn start");
  f.after([&] { f.s.done("db", "n1"); });
  CHECK(f.changes() == "db: watch");
  CHECK(f.view.reports() == 3);
  f.after([&] { f.s.report("n1", {command::monitored{resource_name{"db"}, 0, false, 1, ""}}); });
  CHECK(f.changes() == "db: watch-unhealthy");
  f.after([&] { f.s.stop("db", "n1"); });
  CHECK(f.changes() == "db: act stop");
  f.after([&] { f.s.done("db", "n1"); });
  CHECK(f.changes() == "db: nothing");
}

TEST_CASE("a stop uses the parameters of its start; a start the configured ones") {
  followed f;
  f.settle();
  f.after([&] { f.s.run("db", "n1"); });
  f.follow();
  auto c = cluster::test::three_nodes();
  c.resources[0].params = {{"port", "1"}};
  f.after([&] { f.s.say(command::config_set{f.s.s.version_of(cluster::configuration_key{}), c}); });
  f.view.changes();
  f.view.take(f.s.s); // the script shows only its last command: start and report were two
  f.after([&] { f.s.stop("db", "n1"); });
  auto stop = f.view.changes();
  REQUIRE(stop.size() == 1);
  CHECK(stop[0].now.how->definition->params.empty());
  f.after([&] { f.s.done("db", "n1"); });
  f.after([&] { f.s.start("db", "n1"); });
  auto start = f.view.changes();
  REQUIRE(start.size() == 1);
  CHECK(start[0].now.how->definition->params.at("port") == "1");
}

TEST_CASE("between demotion and stop no monitor looks; a demoted instance that stays is looked at") {
  followed f;
  f.settle();
  auto assign = [&](std::vector<command::placement> places) {
    f.after([&] { f.s.say(command::assigned{{{resource_name{"redis"}, std::move(places)}}}); });
  };
  const node_name n1{"n1"}, n2{"n2"};
  assign({{n1, 0, config::role::promoted}});
  f.after([&] { f.s.start("redis", "n1"); });
  f.after([&] { f.s.done("redis", "n1"); });
  f.after([&] { f.s.act(action::promote, "redis", "n1"); });
  f.after([&] { f.s.done("redis", "n1"); });
  CHECK(f.changes() == "redis: watch-promoted");
  assign({{n2, 0, config::role::promoted}});
  CHECK(f.changes() == ""); // it works until it is demoted, and is looked at
  f.after([&] { f.s.act(action::demote, "redis", "n1"); });
  f.changes();
  f.after([&] { f.s.done("redis", "n1"); });
  CHECK(f.changes() == "redis: held");
  assign({{n1}, {n2, 0, config::role::promoted}});
  CHECK(f.changes() == "redis: watch");
}

static std::string awaited(node_view& view) {
  std::string all;
  for (auto& p : view.changes()) all += p.now.soon ? p.what.resource.text + " " : "";
  return all;
}

TEST_CASE("what is to run is looked for before what is not: by the configuration, or by an operator's word") {
  auto with = cluster::test::three_nodes();
  with.resources[0].target = config::role::stopped;
  script s(with);
  node_view view{node_name{"n1"}, boot_id{mark(1)}};
  s.join("n1");
  view.take(s.s);
  view.session_is(s.session("n1"));
  CHECK(awaited(view) == "redis ");
  s.operator_says(command::directive{
      .kind = command::directive_kind::target_role, .subject = "db", .role = config::role::started});
  view.take(cluster::delta{s.s.index(), s.s.now(), cluster::changes_of(s.s, s.last.touched), {}});
  CHECK(awaited(view) == "db ");
}

TEST_CASE("what cannot run without something that is to be stopped is not looked for first either") {
  auto with = cluster::test::three_nodes();
  auto like = with.resources[0];
  with.resources.clear();
  for (auto name : {"after", "apart", "beside", "first", "gate", "likes", "second", "third"}) {
    like.name = resource_name{name};
    like.target = like.name.text == "gate" ? config::role::stopped : config::role::started;
    with.resources.push_back(like);
  }
  with.groups = {{config::group_name{"all"}, {resource_name{"first"}, resource_name{"second"}, resource_name{"third"}}, {}}};
  with.orders = {{.first = "gate", .then = "after"},
                 {.first = "after", .then = "second"},
                 {.first = "gate", .then = "likes", .kind = config::order_kind::optional}};
  with.colocations = {{"apart", {}, "gate", {}, score::minus_infinity()}, {"beside", {}, "after", {}}};
  script s(with);
  node_view view{node_name{"n1"}, boot_id{mark(1)}};
  s.join("n1");
  view.take(s.s);
  view.session_is(s.session("n1"));
  CHECK(awaited(view) == "apart first likes ");
  s.operator_says(command::directive{
      .kind = command::directive_kind::target_role, .subject = "gate", .role = config::role::started});
  view.take(cluster::delta{s.s.index(), s.s.now(), cluster::changes_of(s.s, s.last.touched), {}});
  CHECK(awaited(view) == "after beside gate second third ");
}

TEST_CASE("what happens on other nodes is nothing of ours") {
  followed f;
  f.settle();
  f.after([&] { f.s.start("db", "n2"); });
  f.after([&] { f.s.done("db", "n2"); });
  CHECK(f.changes() == "");
  CHECK(f.view.holdings().empty());
}

TEST_CASE("monitors know of maintenance: of the resource, the node, the cluster; acts go on") {
  for (const auto* subject : {"db", "n1", ""}) {
    for (const bool is_stopping : {false, true}) {
      CAPTURE(subject);
      followed f;
      f.settle();
      f.after([&] { f.s.start("db", "n1"); });
      f.after([&] { f.s.done("db", "n1"); });
      if (is_stopping) f.after([&] { f.s.stop("db", "n1"); });
      CHECK(f.changes() == (is_stopping ? "db: act stop" : "db: watch"));
      command::directive d;
      d.kind = command::directive_kind::maintenance;
      d.subject = subject;
      f.after([&] { f.s.operator_says(d); });
      CHECK(f.changes() == (is_stopping ? "" : "db: watch-maintained"));
    }
  }
}

TEST_CASE("what is in maintenance goes on when nobody leads, unless the others may take its end for granted") {
  for (bool by_time : {false, true}) {
    CAPTURE(by_time);
    auto c = cluster::test::three_nodes();
    if (by_time) c.resources[0].accepts.insert(config::proof_kind::watchdog);
    followed f;
    f.s = script(c);
    f.view.take(f.s.s);
    f.settle();
    f.after([&] { f.s.start("db", "n1"); });
    f.after([&] { f.s.done("db", "n1"); });
    CHECK(f.view.to_stop_alone().size() == 1);
    f.after([&] { f.s.operator_says(command::directive{.kind = command::directive_kind::maintenance}); });
    CHECK(f.view.to_stop_alone().size() == (by_time ? 1 : 0));
    CHECK(f.view.holdings().size() == 1);
  }
}

TEST_CASE("who has booted alone stops what may run elsewhere, but nothing in maintenance") {
  followed f;
  f.settle();
  auto strays = [&] {
    std::string out;
    for (auto& each : f.view.possible_strays()) out += slice_of(each.what) + " ";
    return out;
  };
  CHECK(strays() == "db redis ");
  for (std::string subject : {"db", "n1"}) {
    f.after([&] { f.s.operator_says(command::directive{.kind = command::directive_kind::maintenance, .subject = subject, .note = "by hand"}); });
    CHECK(strays() == (subject == "db" ? "redis " : ""));
  }
}

TEST_CASE("the clone's numbers, and that it is promoted") {
  followed f;
  f.settle();
  f.after([&] { f.s.start("redis", "n1"); });
  f.after([&] { f.s.done("redis", "n1"); });
  f.after([&] { f.s.act(action::promote, "redis", "n1"); });
  f.after([&] { f.s.done("redis", "n1"); });
  auto seen = f.view.changes();
  REQUIRE(seen.size() == 1);
  CHECK(followed::words(seen[0].now) == "watch-promoted");
  CHECK(seen[0].now.how->copies == cluster::allowance{3, 1, 1, 1});
}

TEST_CASE("lost, and joined anew: the old session wants nothing, the new one looks at everything") {
  followed f;
  f.settle();
  f.after([&] { f.s.start("db", "n1"); });
  f.after([&] { f.s.done("db", "n1"); });
  f.changes();
  f.after([&] { f.s.lose("n1"); });
  CHECK(f.view.here() == standing::cast_out);
  CHECK(f.changes() == "db: no session");
  f.after([&] { f.s.join("n1"); });
  CHECK(f.view.here() == standing::none);
  CHECK(f.changes() == "");
  CHECK(f.view.holdings().size() == 1); // what the state has here, it has without a session too
  f.view.session_is(f.s.session("n1"));
  CHECK(f.changes() == "db: probe; redis: probe");
  f.after([&] { f.s.probe("n1", "db", command::finding::started); });
  CHECK(f.changes() == "db: watch");
}

TEST_CASE("told that our boot is dead: what we held is remembered, though the state has it no more") {
  followed f;
  f.settle();
  f.after([&] { f.s.start("db", "n1"); });
  f.after([&] { f.s.done("db", "n1"); });
  f.after([&] { f.s.lose("n1"); });
  f.after([&] {
    f.s.operator_says(
        command::fence_proof{node_name{"n1"}, f.s.node("n1").boot, config::proof_kind::operator_word, {}, "x"});
  });
  CHECK(f.view.here() == standing::dead);
  CHECK(f.s.held("db", "n1") == nullptr);
  REQUIRE(f.view.holdings().size() == 1);
  CHECK(f.view.holdings()[0].what == instance{resource_name{"db"}, 0});
}

TEST_CASE("a copy of this machine has joined: our boot is dead, and what we held is remembered") {
  followed f;
  f.settle();
  f.after([&] { f.s.start("db", "n1"); });
  f.after([&] { f.s.done("db", "n1"); });
  f.after([&] { f.s.join("n1", 2); });
  CHECK(f.view.here() == standing::dead);
  REQUIRE(f.view.holdings().size() == 1);
  CHECK(f.view.holdings()[0].what == instance{resource_name{"db"}, 0});
}

TEST_CASE("holders of another start of this machine are none of ours") {
  followed f;
  f.settle();
  f.after([&] { f.s.start("db", "n1"); });
  f.view = node_view{node_name{"n1"}, boot_id{mark(2)}};
  f.view.take(f.s.s);
  CHECK(f.view.holdings().empty());
}

TEST_CASE("found by a look that its agent refused: the cluster has started nothing here") {
  followed f;
  f.settle();
  auto looks = [&](command::finding found, int exit_code) {
    f.after([&] { f.s.join("n1"); });
    f.view.session_is(f.s.session("n1"));
    f.after([&] { f.s.report("n1", {command::probed{resource_name{"db"}, 0, found, exit_code}}); });
    for (auto& p : f.view.changes())
      if (p.what.resource.text == "db") return p.now.unseen;
    return false;
  };
  SUBCASE("") {
    CHECK(looks(command::finding::failed, 4));
  }
  SUBCASE("its agent says that it runs, and badly") {
    CHECK_FALSE(looks(command::finding::failed, 1));
  }
  SUBCASE("it was started here before the daemon") {
    f.after([&] { f.s.start("db", "n1"); });
    CHECK_FALSE(looks(command::finding::failed, 4));
  }
}

TEST_CASE("a picture knows the level of the cluster, also when that rises") {
  followed f;
  f.s = script(cluster::test::three_nodes(), oldest_level);
  f.view.take(f.s.s);
  f.after([&] { f.s.join("n1"); });
  f.view.session_is(f.s.session("n1"));
  CHECK(f.view.changes().at(0).now.level == oldest_level);
  cluster::transaction t(f.s.s, f.s.s.index().next(), f.s.s.now(), {});
  t.update(cluster::charter_key{}, [](cluster::charter& c) { c.level = known_level; });
  t.commit();
  f.view.take(f.s.s);
  CHECK(f.view.changes().at(0).now.level == known_level);
}

TEST_CASE("a round of notices: each stage is asked for once, of us, in our session") {
  auto c = cluster::test::three_nodes();
  c.resources[1].clone = config::clone_options{.max = {}, .notify = true};
  followed f;
  f.settle();
  f.after([&] { f.s.say(command::config_set{f.s.s.version_of(cluster::configuration_key{}), c}); });
  for (auto n : {"n1", "n2"}) {
    f.after([&] { f.s.start("redis", n); });
    f.after([&] { f.s.done("redis", n); });
  }
  f.view.changes();
  resource_name redis{"redis"};
  auto round = [&] { return f.s.s.find(cluster::notices_key{redis})->value; };
  auto told = [&](const char* n) { f.s.report(n, {command::notified{redis, 0, round().id, round().stage}}); };
  auto turn = [&] { f.s.say(command::notice_turned{redis, round().id, round().stage}); };

  f.after([&] {
    f.s.say(command::notice_begun{redis, action::promote, {{}, {}, {{node_name{"n1"}}}, {}}});
  });
  auto now = f.view.changes();
  REQUIRE(now.size() == 1);
  CHECK(followed::words(now[0].now) == "tell-before watch");
  REQUIRE(now[0].now.round);
  CHECK(now[0].now.how->notify);
  CHECK(now[0].now.round->operation == action::promote);
  CHECK(now[0].now.round->active.size() == 2);
  CHECK(now[0].now.round->present_nodes.size() == 3);
  f.after([&] { told("n2"); });
  CHECK(f.changes() == ""); // that another one has been told is nothing to us
  f.after([&] { told("n1"); });
  CHECK(f.changes() == "redis: watch");
  f.after([&] { turn(); });
  f.after([&] { f.s.act(action::promote, "redis", "n1"); });
  CHECK(f.changes() == "redis: act other");
  f.after([&] { f.s.done("redis", "n1"); });
  f.after([&] { turn(); });
  CHECK(f.changes() == "redis: tell-after watch-promoted");
  f.after([&] { turn(); });
  CHECK(f.changes() == "redis: watch-promoted");
}

TEST_CASE("nothing is handed to a node where it is being stopped") {
  auto c = cluster::test::three_nodes();
  c.resources[0].migrate = std::chrono::minutes{5};
  script s(c);
  s.assemble();
  s.run("db", "n1");
  auto goes_to = [&] {
    node_view view{node_name{"n1"}, boot_id{mark(1)}};
    view.take(s.s);
    view.session_is(s.session("n1"));
    return view.changes().at(0).now.to;
  };
  const node_name n2{"n2"};
  REQUIRE(s.migrate("db", "n1", "n2") ==
          refusal::none);
  CHECK(goes_to() == n2);
  s.join("n1"); // its daemon has started anew, and that act is over
  s.probe("n1", "db", command::finding::started);
  REQUIRE(s.stop("db", "n2") == refusal::none);
  REQUIRE(s.stop("db", "n1") == refusal::none);
  CHECK(goes_to().empty());
}

} // namespace troupe::resource::view_test
