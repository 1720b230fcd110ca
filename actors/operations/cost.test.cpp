#include "actors/operations/cost.hpp"

#include "actors/cluster/testing/plug_script.hpp"
#include "actors/operations/request_warnings.hpp"
#include "actors/operations/testing.hpp"
#include "messages/causes/kinds.hpp"

namespace troupe::operations::cost_test {

using namespace test;
using command::directive, command::directive_kind;
using texts = std::vector<std::string>;

// db runs on n1, and may also run on n2.
struct serving : stage {
  static config::cluster placed(config::cluster c) {
    c.locations.push_back({.what = "db", .node = n1, .weight = troupe::score{10}});
    c.locations.push_back({.what = "db", .node = n3, .weight = troupe::score::minus_infinity()});
    c.resources.front().stickiness = troupe::score{100};
    return c;
  }
  explicit serving(config::cluster c = cluster::test::on_one_pdu())
    : stage(placed(std::move(c))) {
    settle();
    REQUIRE(held("db", "n1") != nullptr);
  }

  // Each is the kind, followed by its resources and nodes.
  [[nodiscard]] texts warnings(command::body what) const {
    const command::command asked{{.level = known_level, .at = clock, .by = {n1, "alice"}}, std::move(what)};
    texts out;
    for (const auto& each : warnings_for(s, asked, {n1, clock, faults})) {
      auto& line = out.emplace_back(each.what.kind);
      for (const auto& r : each.what.resources) line += " " + r.text;
      for (const auto& n : each.what.nodes) line += " " + n.text;
    }
    return out;
  }
  void order(const directive& d) { REQUIRE(operator_says(d) == refusal::none); }
  [[nodiscard]] directive fence(const char* name) const {
    return {.kind = directive_kind::fence, .subject = name, .boot = node(name).boot};
  }
  void begin_start_on_n2() {
    order({.kind = directive_kind::move, .subject = "db", .to = n2});
    stop("db", "n1");
    done("db", "n1");
    REQUIRE(start("db", "n2") == refusal::none);
  }
  // n3 is lost before it has probed again, so nothing can start until it is fenced.
  void lose_n3_unprobed() {
    order({.subject = "n3"});
    settle();
    order({.kind = directive_kind::maintenance});
    lose("n3");
    order({.kind = directive_kind::maintenance, .lifted = true});
    for (const auto* name : {"n1", "n2"}) {
      probe(name, "db", held("db", name) != nullptr ? command::finding::started : command::finding::not_held);
      probe(name, "redis", command::finding::started);
    }
  }
};

directive stop_of(const char* subject) {
  return {.kind = directive_kind::target_role, .subject = subject, .role = config::role::stopped};
}

TEST_CASE("cost: a request warns of what it stops, except what it names") {
  auto configuration = cluster::test::on_one_pdu();
  auto& order = configuration.orders.emplace_back();
  order.first = "db";
  order.then = "redis";
  serving c(configuration);
  CHECK(c.warnings(directive{.subject = "n1"}).empty());
  CHECK(c.warnings(stop_of("redis")).empty());
  CHECK(c.warnings(stop_of("db")) == texts{"would-stop redis"});
  CHECK(c.warnings(stop_of("nosuch")).empty());
  CHECK(c.warnings(directive{.kind = directive_kind::shutdown}).empty());
  c.order({.subject = "n2"});
  CHECK(c.warnings(directive{.subject = "n1"}) == texts{"would-stop db redis"});
  CHECK(c.warnings(directive{.kind = directive_kind::ban, .subject = "db", .node = n1}) ==
        texts{"would-stop db redis"});
}

TEST_CASE("cost: a request warns of what maintenance defers") {
  serving c;
  const directive move{.kind = directive_kind::move, .subject = "db", .to = n2};
  command::config_set change{c.s.version_of(cluster::configuration_key{}), c.s.config().value};
  SUBCASE("the resource") {
    c.order({.kind = directive_kind::maintenance, .subject = "db"});
  }
  SUBCASE("its node") {
    c.order({.kind = directive_kind::maintenance, .subject = "n1"});
  }
  SUBCASE("unmanaged") {
    change.configuration.resources.front().managed = false;
    CHECK(c.warnings(change).empty());
    REQUIRE(c.operator_says(change) == refusal::none);
    change = {c.s.version_of(cluster::configuration_key{}), c.s.config().value};
  }
  CHECK(c.warnings(stop_of("db")) == texts{"deferred db"});
  CHECK(c.warnings(move) == texts{"deferred db"});
  change.configuration.resources.front().target = config::role::stopped;
  CHECK(c.warnings(change) == texts{"deferred db"});
  CHECK(c.warnings(directive{.subject = "n3"}).empty());
  c.order(stop_of("db"));
  CHECK(c.warnings(directive{.subject = "n3"}).empty());
}

TEST_CASE("cost: a change of the configuration warns of what it stops, except what it removes") {
  const serving c;
  command::config_set change{c.s.version_of(cluster::configuration_key{}), c.s.config().value};
  for (const auto& node : {n1, n2}) change.configuration.locations.push_back({"db", node, score::minus_infinity()});
  CHECK(c.warnings(change) == texts{"would-stop db"});
  change.configuration.locations.clear();
  change.configuration.resources.erase(change.configuration.resources.begin());
  CHECK(c.warnings(change).empty());
}

TEST_CASE("cost: a change of the configuration means to stop a resource only if it sets its target") {
  serving c;
  const auto change = [&](const auto& edit) {
    command::config_set next{c.s.version_of(cluster::configuration_key{}), c.s.config().value};
    edit(next.configuration);
    return next;
  };
  const auto disable = [](config::cluster& next) { next.resources.front().target = config::role::stopped; };
  CHECK(c.warnings(change(disable)).empty());
  REQUIRE(c.operator_says(change([&](config::cluster& next) {
    disable(next);
    next.groups.emplace_back().name.text = "shop";
    next.groups.back().members = {resource_name{"db"}};
  })) == refusal::none);
  c.order({.kind = directive_kind::target_role, .subject = "shop", .role = config::role::started});
  CHECK(c.warnings(change([](config::cluster& next) { next.groups.front().name.text = "store"; })) ==
        texts{"would-stop db"});
}

TEST_CASE("cost: a request that another one has overtaken warns of what both cost") {
  serving c;
  const auto weighed = c.s;
  c.order({.subject = "n2"});
  CHECK_FALSE(was_overtaken(weighed, c.s, c.s.index()));
  c.order({.subject = "n1"});
  CHECK(was_overtaken(weighed, c.s, c.s.index()));
  CHECK(warnings_since(weighed, c.s, {n1, c.clock}).at(0).what.resources == std::vector{resource_name{"db"}});
}

TEST_CASE("cost: the last primary counts") {
  serving c;
  c.order({.kind = directive_kind::target_role, .subject = "redis", .role = config::role::promoted});
  c.score("n3");
  c.settle();
  CHECK(c.warnings(directive{.subject = "n3"}) == texts{"would-demote redis"});
  c.score("n2");
  CHECK(c.warnings(directive{.subject = "n3"}).empty());
}

TEST_CASE("cost: a node that is stalled takes nothing over") {
  serving c;
  c.faults.stalled = {n2};
  CHECK(c.warnings(directive{.subject = "n1"}) == texts{"would-stop db n2"});
  CHECK(c.refusal_of(leave{n1}) == cause_kind::voter_stalled);
  c.faults = {};
  const auto id = c.request(leave{n1});
  REQUIRE(c.advance(id).admitted);
  c.faults.silent = {n2}; // it may answer again, or be fenced
  CHECK_FALSE(c.advance(id).result);
  c.clock += 1min;
  CHECK(c.advance(id).result.value().why.kind == cause_kind::last_copy);
}

TEST_CASE("cost: nothing that works is stopped while its start would wait for a fencing") {
  serving c;
  c.lose_n3_unprobed();
  CHECK(c.warnings(directive{.kind = directive_kind::move, .subject = "db", .to = n2}) == texts{"would-stop db n3"});
  CHECK(c.refusal_of(restart{.subject = "db"}) == cause_kind::would_not_start);
  const observations seen{.self = n1, .now = c.clock, .checks = {{{n2, resource_name{"db"}}, {}}}};
  const auto switched = rehearse(c.s, switchover{.subject = "db"}, {n1, "alice"}, seen).judged.refusal.value().what;
  CHECK(switched.kind == cause_kind::would_stop);
  CHECK(switched.nodes == std::vector{n3});
}

TEST_CASE("cost: the last fallback of a start in progress stays") {
  serving c;
  c.begin_start_on_n2();
  CHECK(c.warnings(directive{.subject = "n1"}) == texts{"start-unconfirmed db"});
  CHECK(c.warnings(directive{.subject = "n3"}).empty());
  CHECK(c.warnings(directive{.kind = directive_kind::maintenance, .subject = "n2"}) == texts{"start-unconfirmed db"});
  const auto id = c.request(leave{n1});
  CHECK(c.advance(id).waits_for.value().kind == cause_kind::not_ready);
  CHECK_FALSE(c.in_standby(n1));
  SUBCASE("the start succeeds") {
    c.done("db", "n2");
    c.advance(id);
    CHECK(c.in_standby(n1));
  }
  SUBCASE("the start fails") {
    c.done("db", "n2", command::act_end::failed, 1);
    CHECK(c.advance(id).result.value().why.kind == cause_kind::start_failed);
  }
}

TEST_CASE("cost: it is asked again before the daemon stops") {
  serving c;
  c.order({.kind = directive_kind::move, .subject = "db", .to = n2});
  c.settle();
  const auto id = c.request(leave{n1});
  c.advance(id);
  REQUIRE(c.in_standby(n1));
  c.settle();
  c.stop("db", "n2");
  c.done("db", "n2");
  REQUIRE(c.start("db", "n2") == refusal::none);
  CHECK_FALSE(c.advance(id).shutdown);
  c.done("db", "n2");
  CHECK(c.advance(id).shutdown);
}

TEST_CASE("cost: fencing an online node warns of quorum, and of what cannot move") {
  serving c;
  CHECK(c.warnings(c.fence("n1")).empty());
  c.order({.kind = directive_kind::maintenance, .subject = "db"});
  CHECK(c.warnings(c.fence("n1")) == texts{"would-stop db"});
  c.order({.subject = "n3"});
  c.settle();
  REQUIRE(c.say(command::node_left{n3, c.session("n3")}, "n3") == refusal::none);
  CHECK(c.warnings(c.fence("n2")) == texts{"gives-up-vote n3"});
  CHECK(c.warnings(c.fence("n3")).empty());
}

TEST_CASE("cost: the end of a maintenance warns of the node that it fences") {
  serving c;
  c.order({.kind = directive_kind::maintenance});
  const directive off{.kind = directive_kind::maintenance, .lifted = true};
  CHECK(c.warnings(off).empty());
  SUBCASE("lost") {
    c.lose("n3");
  }
  SUBCASE("its daemon was stopped") {
    REQUIRE(c.say(command::detach{n3, c.session("n3"), c.clock + 1min}, "n3") == refusal::none);
  }
  CHECK(c.warnings(off) == texts{"would-fence n3"});
}

TEST_CASE("cost: a resource whose other node is being fenced is not pinned") {
  serving c;
  c.order(c.fence("n2"));
  REQUIRE(c.attempt("n2", "n1") == refusal::none);
  const auto before = c.s;
  c.order({.subject = "n1"});
  const auto found = cost_of({before, c.s, {n1, c.clock}, n1});
  const auto lost = std::ranges::find(found.losses, resource_name{"db"}, &loss::resource);
  REQUIRE(lost != found.losses.end());
  CHECK_FALSE(lost->pinned);
}

TEST_CASE("a requested fencing that fails moves nothing") {
  serving c;
  c.order(c.fence("n1"));
  REQUIRE(c.attempt("n1") == refusal::none);
  const auto switched = rehearse(c.s, switchover{.subject = "db", .to = n2}, {n1, "alice"}, {n1}).judged;
  CHECK(switched.refusal.value().what.kind == cause_kind::node_unusable);
  const auto plan = supervisor::make_plan(c.s, {.fencing_succeeds = false}, n2);
  CHECK(plan.after.find(cluster::assignment_key{resource_name{"db"}})->value.places.at(0).node == n1);
  c.settle();
  CHECK(c.held("db", "n2") != nullptr);
}

} // namespace troupe::operations::cost_test
