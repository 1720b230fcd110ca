#include "actors/operations/testing.hpp"
#include "messages/causes/kinds.hpp"

namespace troupe::operations::drain_test {

using namespace test;

// db runs on n3, and may also run on the nodes that are not named.
stage with_db_on_n3(std::vector<node_name> never_on = {}) {
  auto configuration = cluster::test::three_nodes();
  configuration.locations.push_back({.what = "db", .node = n3, .weight = score{100}});
  for (const auto& node : never_on)
    configuration.locations.push_back({.what = "db", .node = node, .weight = score::minus_infinity()});
  stage c(configuration);
  c.settle();
  REQUIRE(c.held("db", "n3") != nullptr);
  return c;
}

void fail_start(stage& c, const char* node) {
  REQUIRE(c.start("db", node) == refusal::none);
  c.done("db", node, command::act_end::failed, 1);
  c.stop("db", node);
  c.done("db", node);
}

TEST_CASE("a drain is complete only when the resources work elsewhere") {
  auto c = with_db_on_n3();
  const auto id = c.request(leave{n3});
  CHECK(c.advance(id).waits_for.value().kind == cause_kind::still_active);
  for (const auto* resource : {"db", "redis"}) {
    c.stop(resource, "n3");
    c.done(resource, "n3");
  }
  CHECK(c.advance(id).waits_for.value().kind == cause_kind::not_ready);
  CHECK_FALSE(c.operation(id).shutdown);
  c.settle();
  CHECK(c.advance(id).shutdown);
}

TEST_CASE("a drain waits while the node that would take over may still be powered off") {
  for (const auto& what : {request{leave{n3}}, request{remove_node{n3}}}) {
    auto c = with_db_on_n3({n1});
    REQUIRE(c.say(command::late_power_off{n2}) == refusal::none);
    const auto id = c.request(what);
    CHECK(c.advance(id).waits_for.value().kind == cause_kind::late_fencing);
    CHECK_FALSE(c.in_standby(n3));
    c.clock = cluster::member_of(c.s, n2)->acts_from;
    c.say(command::tick{});
    CHECK(c.advance(id).waits_for.value().kind == cause_kind::still_active);
  }
}

TEST_CASE("a delayed leave is admitted, and fails if the other node is lost") {
  auto c = with_db_on_n3({n1});
  REQUIRE(c.say(command::late_power_off{n2}) == refusal::none);
  const auto id = c.request(leave{n3});
  CHECK(c.advance(id).admitted);
  CHECK(c.refusal_of(leave{n1}) == cause_kind::voter_reserved);
  c.faults.silent.insert(n2);
  const auto ended = c.advance(id).result.value();
  CHECK(ended.how == ending::failed);
  CHECK(ended.needs_attention);
}

TEST_CASE("a drain does not wait for a late power-off of a node that takes nothing over") {
  auto c = with_db_on_n3({n1});
  REQUIRE(c.say(command::late_power_off{n1}) == refusal::none);
  CHECK(c.advance(c.request(leave{n3})).waits_for.value().kind == cause_kind::still_active);
}

TEST_CASE("a leave does not succeed if maintenance ends just before the daemon detaches") {
  auto c = with_db_on_n3();
  const auto maintenance = [&](bool on) {
    REQUIRE(c.operator_says(command::directive{.kind = command::directive_kind::maintenance, .lifted = !on}) ==
            refusal::none);
  };
  maintenance(true);
  const auto id = c.request(leave{n3});
  REQUIRE(c.advance(id).shutdown);
  const command::detach last_word{n3, c.session("n3"), c.clock + 1min};
  maintenance(false);
  CHECK(c.say(last_word, "n3") == refusal::still_holds);
  CHECK_FALSE(c.operation(id).result);
  maintenance(true);
  CHECK(c.say(last_word, "n3") == refusal::none);
  CHECK(c.operation(id).result.value().how == ending::succeeded);
}

TEST_CASE("a drain undoes itself when no other node can start a resource") {
  auto c = with_db_on_n3();
  const auto id = c.request(remove_node{n3});
  c.advance(id);
  c.stop("db", "n3");
  c.done("db", "n3");
  fail_start(c, "n1");
  CHECK_FALSE(c.advance(id).result);
  fail_start(c, "n2");
  const auto ended = c.advance(id).result.value();
  CHECK(ended.how == ending::failed);
  CHECK(ended.why.kind == cause_kind::start_failed);
  CHECK(ended.needs_attention);
  CHECK_FALSE(c.in_standby(n3));
  c.settle();
  CHECK(c.held("db", "n3") != nullptr);
}

TEST_CASE("a removal waits for a start that began before it, if the node is the last fallback") {
  auto c = with_db_on_n3({n1});
  c.operator_says(command::directive{.kind = command::directive_kind::move, .subject = "db", .to = n2});
  c.stop("db", "n3");
  c.done("db", "n3");
  REQUIRE(c.start("db", "n2") == refusal::none);
  const auto id = c.request(remove_node{n3});
  CHECK(c.advance(id).waits_for.value().kind == cause_kind::not_ready);
  CHECK_FALSE(c.in_standby(n3));
  c.done("db", "n2");
  c.advance(id);
  CHECK(c.in_standby(n3));
}

TEST_CASE("the only ready instance is not drained while the others start") {
  auto c = with_db_on_n3();
  for (const auto* node : {"n1", "n2"}) {
    c.stop("redis", node);
    c.done("redis", node);
    REQUIRE(c.start("redis", node) == refusal::none);
  }
  CHECK(c.refusal_of(leave{n3}) == cause_kind::not_ready);
  c.done("redis", "n1");
  CHECK(c.refusal_of(leave{n3}).empty());
}

TEST_CASE("bans that expire do not tie a resource to the leaving node") {
  auto c = with_db_on_n3();
  for (const auto& node : {n1, n2})
    c.operator_says(command::directive{.kind = command::directive_kind::ban,
                                       .subject = "db",
                                       .expires = c.clock + std::chrono::minutes{10},
                                       .node = node});
  CHECK(c.refusal_of(leave{n3}) == cause_kind::last_copy);
}

TEST_CASE("a resource that an operator stops during a drain is not awaited") {
  auto c = with_db_on_n3();
  const auto id = c.request(remove_node{n3});
  c.advance(id);
  c.operator_says(
      command::directive{.kind = command::directive_kind::target_role, .subject = "db", .role = config::role::stopped});
  c.settle();
  CHECK(c.advance(id).shutdown);
}

TEST_CASE("the only instance that can be promoted is not drained") {
  auto c = with_db_on_n3();
  c.operator_says(command::directive{
      .kind = command::directive_kind::target_role, .subject = "redis", .role = config::role::promoted});
  c.score("n3");
  c.settle();
  REQUIRE(c.held("redis", "n3")->role == config::role::promoted);
  CHECK(c.refusal_of(remove_node{n3}) == cause_kind::last_primary);
  CHECK(c.refusal_of(leave{n3}) == cause_kind::last_primary);
  c.score("n2");
  CHECK(c.refusal_of(remove_node{n3}).empty());
}

TEST_CASE("a resource that only its node may run stops with a leave, but prevents a removal") {
  auto c = with_db_on_n3({n1, n2});
  CHECK(c.refusal_of(remove_node{n3}) == cause_kind::invalid_configuration);
  CHECK(c.refusal_of(leave{n3}).empty());
}

TEST_CASE("a node is not drained while its only substitute is in standby") {
  auto c = with_db_on_n3({n1});
  c.operator_says(command::directive{.subject = "n2"});
  CHECK(c.refusal_of(leave{n3}) == cause_kind::last_copy);
  CHECK(c.refusal_of(remove_node{n3}) == cause_kind::last_copy);
}

TEST_CASE("a resource in maintenance stays with a leave, but prevents a removal") {
  auto c = with_db_on_n3();
  c.operator_says(command::directive{.kind = command::directive_kind::maintenance, .subject = "db"});
  CHECK(c.refusal_of(remove_node{n3}) == cause_kind::cannot_move);
  const auto id = c.request(leave{n3});
  c.advance(id);
  c.settle();
  CHECK(c.advance(id).shutdown);
}

TEST_CASE("a leave is refused while a resource in maintenance depends on a managed one of the node") {
  auto configuration = cluster::test::three_nodes();
  configuration.locations.push_back({.what = "db", .node = n3, .weight = score{100}});
  configuration.orders.push_back({.first = "db", .then = "redis"});
  stage c(configuration);
  c.settle();
  c.operator_says(command::directive{.kind = command::directive_kind::maintenance, .subject = "redis"});
  CHECK(c.refusal_of(leave{n3}) == cause_kind::cannot_move);
  CHECK(c.refusal_of(leave{n1}).empty());
}

TEST_CASE("a leave warns of the resources that stop with its node, and of their dependents") {
  auto configuration = cluster::test::three_nodes();
  configuration.locations = {
      {"db", n1, score::minus_infinity()}, {"db", n2, score::minus_infinity()}, {"redis", n3, score::minus_infinity()}};
  auto& order = configuration.orders.emplace_back();
  order.first = "db";
  order.then = "redis";
  stage c(configuration);
  c.settle();
  const auto warnings_of = [&](const node_name& node) {
    const auto judged = rehearse(c.s, leave{node}, {n1, "alice"}, {n1}).judged;
    CHECK_FALSE(judged.refusal);
    std::vector<cause> out;
    for (const auto& each : judged.warnings) out.push_back(each.what);
    return out;
  };
  const std::vector<cause> expected{{name_of(cause_kind::stops_with_node), n3, resource_name{"db"}},
                                    {name_of(cause_kind::dependent_stops), n3, resource_name{"redis"}}};
  CHECK(warnings_of(n3) == expected);
  CHECK(warnings_of(n2).empty());
}

} // namespace troupe::operations::drain_test
