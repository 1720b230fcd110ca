// What follows when something fails, as its definition says (on-fail).
#include "actors/cluster/state_codec.hpp"
#include "actors/cluster/testing/script.hpp"

#include <doctest/doctest.h>

namespace troupe::cluster::failures_test {

using namespace test;
using command::directive_kind;
using config::action;
using config::consequence;

static config::cluster with(std::map<action, consequence> on_fail) {
  auto c = three_nodes();
  c.resources[0].on_fail = std::move(on_fail);
  return c;
}

static void monitor_fails(script& c, consequence then) {
  REQUIRE(c.report("n1", {command::monitored{resource_name{"db"}, 0, false, 7, "gone", then}}) == refusal::none);
}

static consequence instead(const script& c) {
  auto* held = c.held("db", "n1");
  auto* stuck = held ? std::get_if<stop_failed>(&held->now) : nullptr;
  return stuck ? stuck->instead : consequence::usual;
}

TEST_CASE("failures are in a row until it has been well for a while") {
  script c;
  c.assemble();
  auto past = [&] { return c.s.find(failure_key{resource_name{"db"}, node_name{"n1"}})->value; };
  auto dies_after = [&](std::chrono::seconds lived) {
    c.run("db", "n1");
    c.clock += lived;
    monitor_fails(c, consequence::usual);
    c.stop("db", "n1");
    c.done("db", "n1");
  };
  for (int i = 0; i < 8; ++i) dies_after(1s);
  CHECK(past().in_a_row() == 8);
  SUBCASE("its pause does not count") {
    dies_after(35s);
    CHECK(past().in_a_row() == 9);
  }
  SUBCASE("then the next is a first one") {
    dies_after(40s);
    CHECK(past().count == 9);
    CHECK(past().in_a_row() == 1);
    auto back = decode_snapshot(encode_snapshot(c.s));
    REQUIRE(back);
    CHECK(back->find(failure_key{resource_name{"db"}, node_name{"n1"}})->value == past());
  }
  SUBCASE("starts that take long to fail are in a row") {
    dies_after(40s);
    for (int i = 0; i < 3; ++i) {
      c.start("db", "n1");
      c.clock += 60s;
      c.done("db", "n1", command::act_end::failed, 1);
      c.stop("db", "n1");
      c.done("db", "n1");
    }
    CHECK(past().in_a_row() == 3);
  }
}

TEST_CASE("a monitor fails: as usual, fence, block") {
  script c;
  c.assemble();
  c.run("db", "n1");
  SUBCASE("usual: it is to be stopped") {
    monitor_fails(c, consequence::usual);
    CHECK(std::holds_alternative<running>(c.held("db", "n1")->now));
    CHECK_FALSE(needs_proof(c.s, node_name{"n1"}));
  }
  SUBCASE("fence: only a proof of death helps, or a cleanup, and then a good stop") {
    monitor_fails(c, consequence::fence);
    CHECK(instead(c) == consequence::fence);
    CHECK(needs_proof(c.s, node_name{"n1"}));
    CHECK(may_be_active(c.s, resource_name{"db"}).active == 1); // [K1]
    CHECK(c.start("db", "n2") != refusal::none);
    SUBCASE("a proof") {
      REQUIRE(c.attempt("n1") == refusal::none);
      REQUIRE(c.prove("n1") == refusal::none);
    }
    SUBCASE("a cleanup") {
      REQUIRE(c.operator_says(command::cleanup{resource_name{"db"}, {}}) == refusal::none);
      REQUIRE(c.stop("db", "n1") == refusal::none);
      c.done("db", "n1");
    }
    CHECK(c.start("db", "n2") == refusal::none);
  }
  SUBCASE("block: it is held, and nobody is fenced for it") {
    monitor_fails(c, consequence::block);
    CHECK(instead(c) == consequence::block);
    CHECK_FALSE(needs_proof(c.s, node_name{"n1"}));
    CHECK(c.start("db", "n2") != refusal::none);
  }
  SUBCASE("what nobody is to touch is not fenced either") {
    c.operator_says(command::directive{.kind = directive_kind::maintenance, .subject = "db"});
    monitor_fails(c, consequence::fence);
    CHECK(instead(c) == consequence::usual);
  }
  auto bytes = c.held("db", "n1") ? *c.held("db", "n1") : holder{};
  CHECK(decode_snapshot(encode_snapshot(c.s))->content() == c.s.content()); // all of it survives a snapshot
  CHECK((c.held("db", "n1") == nullptr || *c.held("db", "n1") == bytes));
}

TEST_CASE("without a device nobody waits to be fenced for a failure") {
  auto without = three_nodes();
  without.fencing = config::fencing_policy::none;
  script c(without);
  c.assemble();
  c.run("db", "n1");
  monitor_fails(c, consequence::fence);
  CHECK(instead(c) == consequence::usual);
}

TEST_CASE("stop and standby are orders that the cluster gives itself; operators lift them") {
  script c;
  c.assemble();
  c.run("db", "n1");
  SUBCASE("stop") {
    monitor_fails(c, consequence::stop);
    auto* order = c.s.find(directive_key{directive_kind::target_role, "db"});
    REQUIRE(order);
    CHECK((order->value.role == config::role::stopped && order->value.owner == "on-fail"));
    CHECK(order->value.note == "db failed on n1");
    CHECK(c.operator_says(command::directive{.kind = directive_kind::target_role, .subject = "db", .lifted = true}) ==
          refusal::none);
  }
  SUBCASE("standby") {
    monitor_fails(c, consequence::standby);
    CHECK(c.s.find(directive_key{directive_kind::standby, "n1"}));
    CHECK(c.operator_says(command::directive{.kind = directive_kind::standby, .subject = "n1", .lifted = true}) ==
          refusal::none);
  }
}

TEST_CASE("an act fails: what its definition wants, which is the one that it began with") {
  using enum command::act_end;
  SUBCASE("a start that leads to a fencing") {
    script c(with({{action::start, consequence::fence}}));
    c.assemble();
    c.start("db", "n1");
    c.done("db", "n1", failed, 1);
    CHECK(instead(c) == consequence::fence);
  }
  SUBCASE("a stop that fences nobody") {
    script c(with({{action::stop, consequence::block}}));
    c.assemble();
    c.run("db", "n1");
    c.stop("db", "n1");
    c.done("db", "n1", failed, 1);
    CHECK(instead(c) == consequence::block);
    CHECK_FALSE(needs_proof(c.s, node_name{"n1"}));
    CHECK(c.start("db", "n2") != refusal::none);
  }
  SUBCASE("a stop, as usual") {
    script c;
    c.assemble();
    c.run("db", "n1");
    c.stop("db", "n1");
    c.done("db", "n1", failed, 1);
    CHECK(needs_proof(c.s, node_name{"n1"}));
  }
}

} // namespace troupe::cluster::failures_test
