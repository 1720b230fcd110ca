#include "actors/supervisor/node_loss/stop_retry_plan.hpp"

#include "actors/supervisor/actions/ready.hpp"
#include "actors/supervisor/node_loss/fence_scene.hpp"

namespace troupe::fence_plan_test::stop_retry_test {

using command::act_end;

// The stop of db has failed on n1.
struct failed_stop : scene {
  explicit failed_stop(const config::cluster& c = four_nodes({device("ipmi")}))
    : scene(c) {
    plan.enable_stop_retries();
    s.stop("db", "n1");
    s.done("db", "n1", act_end::failed, 1);
  }
  // As the director. True: a retry has begun.
  bool retries() {
    fenced = look_and_commit();
    readiness ready;
    ready.begin(s.s);
    ready.set_stop_retries(plan.due_stop_retries());
    bool any = false;
    for (const auto& advice : ready.take(s.s))
      for (const auto& step : advice.steps) {
        CHECK(s.say(step.what) == refusal::none);
        any = true;
      }
    return any;
  }
  void maintenance(bool on) {
    s.operator_says(command::directive{.kind = command::directive_kind::maintenance, .subject = "db", .lifted = !on});
  }
  std::string fenced;
};

config::cluster without_fencing() {
  auto c = four_nodes({});
  c.fencing = config::fencing_policy::off;
  return c;
}

TEST_CASE("stop retries: they back off, and add no failure and no alert") {
  auto config = without_fencing();
  config.alerts.emplace_back().events = {config::alert_event::resource};
  failed_stop c(config);
  const auto failures = c.s.s.all<cluster::failure_key>().begin()->second.value;
  const auto alerts = c.s.s.all<cluster::news_key>().size();
  for (const auto pause : {2s, 4s, 8s, 16s, 32s, 60s, 60s}) {
    CHECK_FALSE(c.retries());
    CHECK(c.plan.next_deadline() == c.now + pause);
    c.pass(pause);
    REQUIRE(c.retries());
    CHECK_FALSE(c.retries());
    c.s.done("db", "n1", act_end::failed, 1);
  }
  CHECK(c.s.s.all<cluster::failure_key>().begin()->second.value == failures);
  CHECK(c.s.s.all<cluster::news_key>().size() == alerts);
  c.look();
  c.pass(60s);
  REQUIRE(c.retries());
  c.s.done("db", "n1");
  CHECK(c.s.held("db", "n1") == nullptr);
}

TEST_CASE("stop retries: none against on-fail, or in maintenance") {
  auto config = without_fencing();
  bool maintained = false;
  SUBCASE("block") {
    config.resources[0].on_fail[config::action::stop] = config::consequence::block;
  }
  SUBCASE("maintenance") {
    maintained = true;
  }
  failed_stop c(config);
  if (maintained) c.maintenance(true);
  c.look();
  c.pass(1h);
  CHECK_FALSE(c.retries());
}

TEST_CASE("stop retries: none after a start with on-fail = fence, even if it could not be killed") {
  for (const auto end : {act_end::failed, act_end::stuck}) {
    auto config = four_nodes({});
    config.resources[1].on_fail[config::action::start] = config::consequence::fence;
    scene c(config);
    c.plan.enable_stop_retries();
    c.s.start("redis", "n2");
    c.s.done("redis", "n2", end, 1);
    c.look();
    c.pass(1h);
    c.look();
    CHECK(c.why("n2") == fence_wait::not_covered);
    CHECK(c.plan.due_stop_retries().empty());
  }
}

TEST_CASE("stop retries: a new failure is fenced at once, and nothing is retried during the attempt") {
  failed_stop c;
  CHECK_FALSE(c.retries());
  CHECK(c.fenced == "n1 by n3 level 1; ");
  c.pass(20s);
  CHECK_FALSE(c.retries());
  CHECK(c.s.stop("db", "n1") == refusal::stale_if);
}

TEST_CASE("stop retries: a delayed fencing waits for one retry, and not for long") {
  failed_stop c;
  c.maintenance(true);
  c.look();
  c.pass(5min);
  c.maintenance(false);
  REQUIRE(c.retries());
  CHECK(c.fenced.empty());
  std::string expected = "n1 by n3 level 1; ";
  SUBCASE("it succeeds") {
    c.s.done("db", "n1");
    expected.clear();
  }
  SUBCASE("it fails") {
    c.s.done("db", "n1", act_end::failed, 1);
  }
  SUBCASE("it hangs") {
    CHECK(c.look().empty());
    c.pass(last_stop_retry_wait);
  }
  SUBCASE("an operator does not wait") {
    c.s.operator_says(
        command::directive{.kind = command::directive_kind::fence, .subject = "n1", .boot = c.s.node("n1").boot});
  }
  CHECK(c.look_and_commit() == expected);
}

TEST_CASE("stop retries: they pass the gate between two rounds of failed attempts") {
  failed_stop c;
  REQUIRE(c.fail_round() == "n1 by n3 level 1; n1 by n2 level 1; n1 by n4 level 1; ");
  c.pass(first_fence_pause);
  REQUIRE(c.retries());
  c.s.done("db", "n1", act_end::failed, 1);
  CHECK(c.look_and_commit() == "n1 by n3 level 1; ");
}

TEST_CASE("stop retries: a long outage fences no further node") {
  failed_stop c;
  c.look_and_commit();
  c.s.prove("n1", "n3");
  c.s.run("db", "n4");
  c.s.stop("db", "n4");
  c.s.done("db", "n4", act_end::failed, 1);
  for (int minutes = 0; minutes < 90; ++minutes) {
    c.look();
    c.pass(1min);
    REQUIRE(c.retries());
    c.s.done("db", "n4", act_end::failed, 1);
    REQUIRE(c.why("n4") == fence_wait::broken_resource);
  }
}

TEST_CASE("stop retries: after a shared outage, a node is not avoided for its failed start") {
  for (const bool shared : {true, false}) {
    failed_stop c(without_fencing());
    c.s.stop("db", "n1");
    c.s.done("db", "n1");
    if (!shared) c.s.operator_says(command::cleanup{});
    c.s.start("db", "n2");
    c.s.done("db", "n2", act_end::failed, 1);
    for (const auto end : {act_end::failed, act_end::ok}) {
      c.s.stop("db", "n2");
      c.s.done("db", "n2", end);
    }
    CHECK(c.s.s.find(cluster::failure_key{resource_name{"db"}, node_name{"n2"}})->value.failed_starts ==
          (shared ? 0 : 1));
  }
}

TEST_CASE("stop retries: a cleanup during a retry gets a stop of its own") {
  failed_stop c(without_fencing());
  c.look();
  c.pass(first_stop_retry_pause);
  REQUIRE(c.retries());
  c.s.operator_says(command::cleanup{});
  c.s.done("db", "n1", act_end::failed, 1);
  REQUIRE(c.retries());
  c.s.done("db", "n1", act_end::failed, 1);
  CHECK(c.s.s.all<cluster::failure_key>().size() == 1);
}

} // namespace troupe::fence_plan_test::stop_retry_test
