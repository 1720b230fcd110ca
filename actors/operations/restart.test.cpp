#include "actors/cluster/requests/restarts.hpp"
#include "actors/operations/testing.hpp"
#include "actors/scheduler/native/random_cluster.hpp"
#include "messages/causes/kinds.hpp"

namespace troupe::operations::restart_test {

using namespace test;
using command::directive_kind, command::restart_state;
const resource_name db{"db"}, redis{"redis"};

// db runs somewhere. redis runs on all nodes, and is promoted on n1.
struct serving : stage {
  serving()
    : stage(with_clone()) {
    score("n1");
    settle();
    REQUIRE(held("redis", "n1")->role == config::role::promoted);
  }
  static config::cluster with_clone() {
    auto c = cluster::test::three_nodes();
    c.resources[1].clone.emplace();
    c.resources[1].target = config::role::promoted;
    return c;
  }
  const record& run_to_rest(log_index id) {
    for (int round = 0; round < 8; ++round) {
      advance(id);
      settle();
    }
    return advance(id);
  }
  [[nodiscard]] std::optional<restart_state> shown(const char* subject) const {
    const auto* found = s.find(cluster::directive_key{directive_kind::restart, subject});
    return found != nullptr ? std::optional(found->value.restart->state) : std::nullopt;
  }
  // n3 is lost and not fenced. After a maintenance it counts as not probed.
  void hide_db_on_n3() {
    REQUIRE(held("db", "n3") == nullptr);
    lose("n3");
    operator_says(command::directive{directive_kind::maintenance, "db"});
    operator_says(command::directive{directive_kind::maintenance, "db", true});
    probe("n1", "db", held("db", "n1") != nullptr ? command::finding::started : command::finding::not_held);
    probe("n2", "db", held("db", "n2") != nullptr ? command::finding::started : command::finding::not_held);
    REQUIRE(cluster::not_inventoried(s, db, n3));
  }
};

TEST_CASE("restart: the primary stops only when a replica can be promoted") {
  serving c;
  const auto id = c.request(restart{"redis"});
  CHECK(c.run_to_rest(id).waits_for.value().kind == cause_kind::no_promotable_replica);
  CHECK(std::get<restart::progress>(c.operation(id).step).remaining.size() == 1);
  CHECK_FALSE(cluster::restart_due(c.s, redis, n1));
  SUBCASE("it catches up") {
    c.score("n2");
    CHECK(c.run_to_rest(id).result.value().how == ending::succeeded);
    CHECK_FALSE(c.shown("redis"));
  }
  SUBCASE("it never does") {
    c.clock += 61min;
    CHECK(c.advance(id).result.value().how == ending::timed_out);
    CHECK(c.operation(id).result->needs_attention);
    CHECK(c.shown("redis") == restart_state::resource_failed);
  }
}

TEST_CASE("restart: of the primary alone is refused without a successor, unless an outage is allowed") {
  serving c;
  CHECK(c.refusal_of(restart{"redis", n1}) == cause_kind::no_promotable_replica);
  CHECK_FALSE(c.shown("redis"));
  CHECK(c.refusal_of(restart{"redis", n1, true}) == "");
  CHECK(cluster::restart_due(c.s, redis, n1));
}

TEST_CASE("restart: nothing stops that could start again only after a fencing") {
  serving c;
  c.hide_db_on_n3();
  SUBCASE("an operation") {
    CHECK(c.refusal_of(restart{"db"}) == cause_kind::would_not_start);
    CHECK_FALSE(c.shown("db"));
  }
  SUBCASE("the directive of an older client, which takes its absence for success") {
    REQUIRE(c.operator_says(command::directive{directive_kind::restart, "db"}) == refusal::none);
    CHECK(c.shown("db") == restart_state::running);
    CHECK(c.advance(c.s.index()).result.value().how == ending::refused);
    CHECK(c.shown("db") == restart_state::resource_failed);
  }
}

TEST_CASE("restart: an interruption is stored, and is no success") {
  serving c;
  const auto id = c.request(restart{"redis"});
  c.advance(id);
  REQUIRE(cluster::restart_due(c.s, redis, n2));
  CHECK(c.refusal_of(restart{"redis"}) == cause_kind::restart_in_progress);
  CHECK(c.shown("redis") == restart_state::running);
  SUBCASE("cancelled") {
    c.operator_says(command::directive{directive_kind::restart, "redis", true});
    CHECK(c.operation(id).result.value().how == ending::cancelled);
    CHECK_FALSE(c.shown("redis"));
  }
  SUBCASE("an instance fails") {
    c.report("n3", {command::monitored{redis, 0, false, 7, "gone"}});
    CHECK_FALSE(cluster::restart_due(c.s, redis, n2)); // before the leader has looked
    CHECK(c.advance(id).result.value().why.kind == cause_kind::resource_failed);
    CHECK(c.shown("redis") == restart_state::resource_failed);
    c.operator_says(command::cleanup{redis});
    CHECK_FALSE(c.shown("redis"));
  }
  SUBCASE("a node is lost") {
    c.lose("n3");
    CHECK(c.advance(id).result.value().why.kind == cause_kind::node_lost);
    CHECK(c.shown("redis") == restart_state::node_lost);
  }
  SUBCASE("an operator stops the resource") {
    c.operator_says(command::directive{directive_kind::target_role, "redis", false, config::role::stopped});
    CHECK(c.run_to_rest(id).result.value().why.kind == cause_kind::not_running);
  }
  CHECK_FALSE(cluster::restart_due(c.s, redis, n2));
}

TEST_CASE("restart: the kernel completes a directive that has no operation") {
  cluster::test::script c;
  c.assemble();
  c.s = supervisor::make_plan(c.s, {}, n1).after;
  cluster::transaction t(c.s, c.s.index().next(), c.clock, {});
  t.put(cluster::directive_key{directive_kind::restart, "db"},
        {.owner = "alice", .restart = cluster::rules::begin_restart(c.s, {directive_kind::restart, "db"})});
  t.commit();
  c.say(command::tick{});
  const auto made = supervisor::make_plan(c.s, {}, n1);
  CHECK(std::ranges::count(made.steps, db, &supervisor::planned_step::resource) == 2);
  CHECK(made.after.all<cluster::directive_key>().empty());
}

TEST_CASE("restart: in random clusters it succeeds, and takes each instance down once and alone") {
  namespace fixture = scheduler::native_fixture;
  using supervisor::step_action;
  std::size_t restarts = 0;
  for (std::uint64_t seed = 1; seed <= 100; ++seed) {
    fixture::world w(fixture::random_cluster(seed, 8, true).make());
    const auto settled = supervisor::make_plan(w.log.s, {}, n1).after;
    for (const auto& r : settled.config().value.resources) {
      INFO("seed ", seed, ", resource ", r.name.text);
      auto& s = w.log.s = settled;
      if (w.log.operator_says(command::directive{directive_kind::restart, r.name.text}) != refusal::none) continue;
      ++restarts;
      const auto id = s.index();
      std::vector<step_action> taken, expected;
      for (int round = 0; round < 20 && !cluster::find_operation(s, id)->result; ++round) {
        const observations seen{.self = n1, .now = s.now(), .assumes_stability = true};
        if (const auto step = evaluate(s, id, seen).advance) REQUIRE(w.log.say(*step) == refusal::none);
        auto made = supervisor::make_plan(s, {}, n1);
        for (const auto& each : made.steps)
          if (each.kind == supervisor::step_kind::act && each.resource == r.name) taken.push_back(each.action);
        s = std::move(made.after);
      }
      CHECK(cluster::find_operation(s, id)->result.value().why.kind == "");
      CHECK(s.all<cluster::directive_key>().empty());
      CHECK(s.all<cluster::holder_key>().size() == settled.all<cluster::holder_key>().size());
      for (auto i = cluster::may_be_active(settled, r.name).active; i > 0; --i)
        expected.insert(expected.end(), {step_action::stop, step_action::start});
      CHECK(taken == expected);
    }
  }
  CHECK(restarts > 200);
}

TEST_CASE("restart: it waits while a drain stops another instance") {
  serving c;
  c.score("n2");
  const auto drain = c.request(leave{n3});
  REQUIRE(c.advance(drain).admitted);
  const command::assignment rest{redis, {{n1, 0, config::role::promoted}, {n2, 0, config::role::started}}};
  REQUIRE(c.say(command::assigned{{rest}}) == refusal::none);
  REQUIRE(c.stop("redis", "n3") == refusal::none);
  const auto id = c.request(restart{"redis", n2});
  CHECK(c.advance(id).waits_for == cause{name_of(cause_kind::still_active), n3, redis});
  CHECK_FALSE(cluster::restart_due(c.s, redis, n2));
  c.done("redis", "n3");
  CHECK(c.run_to_rest(id).result.value().how == ending::succeeded);
}

} // namespace troupe::operations::restart_test
