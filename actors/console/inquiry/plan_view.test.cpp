#include "actors/console/inquiry/plan_view.hpp"

#include "actors/scheduler/native/fixture.hpp"

#include <doctest/doctest.h>

namespace troupe::console::plan_view_test {

using scheduler::native_fixture::cloned;
using scheduler::native_fixture::cluster_of;
using scheduler::native_fixture::world;
using lines = std::vector<std::string>;

config::cluster promoting(std::optional<std::int32_t> score = {}) {
  auto redis = cloned("redis");
  redis.promotable = config::promotable_options{};
  redis.promotable->score = score;
  redis.target = config::role::promoted;
  return cluster_of(2, {redis});
}

lines steps_of(const cluster::state& s) {
  lines out;
  for (auto& step : answer_plan(s, {}, node_name{"n1"}).steps)
    out.push_back(std::to_string(step.wave) + " " + std::string(name_of(step.kind)) + " " + step.what + " (" + step.because + ")");
  return out;
}

TEST_CASE("a promotion that only the agent can decide is said to come") {
  world w(promoting());
  auto starts = lines{"1 place redis: new -> n1, n2 (one instance per node, up to the maximum)",
                      "1 act start redis on n1 (placement)", "1 act start redis on n2 (placement)"};
  auto all = starts;
  all.push_back("2 act promote redis on the node that its agent prefers (promotion scores are set once it runs)");
  CHECK(steps_of(w.log.s) == all);
  SUBCASE("but not when it is to run unpromoted") {
    w.direct(command::directive_kind::target_role, "redis", config::role::started);
    auto steps = steps_of(w.log.s);
    CHECK(std::erase_if(steps, [](const std::string& step) { return step.find("probe redis") != step.npos; }) == 2);
    CHECK(steps.size() == starts.size());
    CHECK(steps.back().ends_with("act start redis on n2 (placement)"));
  }
  SUBCASE("nor when it runs already: then its agent has not said so") {
    w.commit();
    for (auto n : {"n1", "n2"}) w.log.run("redis", n);
    CHECK(steps_of(w.log.s) == lines{});
  }
}

TEST_CASE("a stop that maintenance defers is named") {
  auto c = cluster_of(3, {cloned("cache")});
  world w(c);
  w.commit();
  w.log.run("cache", "n1");
  c.resources[0].target = config::role::stopped;
  CHECK(answer_plan(w.log.s, {c}, node_name{"n1"}).deferred_stops.empty());
  w.direct(command::directive_kind::maintenance, "cache");
  CHECK(answer_plan(w.log.s, {c}, node_name{"n1"}).deferred_stops == std::vector{resource_name{"cache"}});
}

TEST_CASE("a plan can assume the end of maintenance") {
  world w(cluster_of(2, {cloned("cache")}));
  w.commit();
  w.log.run("cache", "n1");
  w.direct(command::directive_kind::maintenance, "");
  auto started = [&](bool after_maintenance) {
    lines out;
    for (auto& step : answer_plan(w.log.s, {.after_maintenance = after_maintenance}, node_name{"n1"}).steps)
      if (step.action == step_action::start) out.push_back(step.node.text);
    return out;
  };
  CHECK(started(false) == lines{});
  CHECK(started(true) == lines{"n2"});
}

TEST_CASE("an unreachable address is reported by its network") {
  auto c = cluster_of(3, {});
  c.nodes[1].addresses.push_back({"10.1.0.2", 5410});
  own_knowledge known;
  known.self = node_name{"n1"};
  known.unreachable = {{node_name{"n2"}, transport::make_endpoint("10.1.0.2", 5410).value()}};
  auto s = std::make_shared<const cluster::state>(world(c).log.s);
  CHECK(answer_plan(s, {}, known).dead_addresses == std::vector<dead_address>{{node_name{"n2"}, 1}});
}

TEST_CASE("a score that is configured decides now") {
  world w(promoting(5));
  auto steps = steps_of(w.log.s);
  REQUIRE_FALSE(steps.empty());
  CHECK(steps.back() == "2 act promote redis on n1 (placement)");
}

TEST_CASE("what would run in the end, and whether anybody would lead") {
  world w(cluster_of(3, {cloned("cache")}));
  w.commit();
  for (auto n : {"n1", "n2", "n3"}) w.log.run("cache", n);
  auto running = [](const plan_answer& p) {
    lines out;
    for (auto& r : p.after) out.push_back(r.resource.text + " on " + r.node.text);
    return out;
  };
  node_name n1{"n1"}, n2{"n2"}, n3{"n3"};
  auto one = answer_plan(w.log.s, {.failing = {n3}}, n1);
  CHECK(running(one) == lines{"cache on n1", "cache on n2"});
  CHECK_FALSE(one.leaderless);
  auto two = answer_plan(w.log.s, {.failing = {n2, n3}}, n1);
  CHECK(running(two) == lines{"cache on n1"});
  CHECK(two.leaderless);
}

} // namespace troupe::console::plan_view_test
