#include "actors/cluster/testing/claim_script.hpp"

#include <doctest/doctest.h>

namespace troupe::cluster::observed_roles_test {

using config::role;
using kind = command::directive_kind;

constexpr std::int32_t unpromoted = 0, not_running = 7, promoted = 8;
const resource_name redis{"redis"};

// The primary is on n1, and a replica on n2.
struct pair : test::claim_script {
  pair() {
    run("redis", "n1");
    run("redis", "n2");
    act(config::action::promote, "redis", "n1");
    done("redis", "n1");
  }
  void monitor(const char* name, std::int32_t exit_code, command::call_end end = command::call_end::exited) {
    REQUIRE(report(name, {command::monitored{redis, 0, false, exit_code, {}, {}, {.end = end}}}) == refusal::none);
  }
  [[nodiscard]] role role_on(const char* name) const { return held("redis", name)->role; }
};

TEST_CASE("observed roles: a swap by hand is recorded in either order, and is no failure") {
  for (const auto* subject : {"redis", ""})
    for (const bool demotion_first : {true, false}) {
      pair c;
      c.set(kind::maintenance, subject);
      if (demotion_first) c.monitor("n1", unpromoted);
      c.monitor("n2", promoted);
      if (!demotion_first) c.monitor("n1", unpromoted);
      c.lift(kind::maintenance, subject);
      CHECK(c.role_on("n1") == role::started);
      CHECK(c.role_on("n2") == role::promoted);
      CHECK(c.s.all<failure_key>().empty());
    }
}

TEST_CASE("observed roles: a primary keeps its role until another one has taken it") {
  pair c;
  SUBCASE("it was stopped") {
    c.set(kind::maintenance, "redis");
    c.monitor("n1", not_running);
  }
  SUBCASE("only nodes are in maintenance") {
    c.set(kind::maintenance, "n1");
    c.set(kind::maintenance, "n2");
    c.monitor("n1", unpromoted);
  }
  CHECK(c.role_on("n1") == role::promoted);
  c.monitor("n2", promoted);
  CHECK(c.role_on("n1") == role::started);
}

TEST_CASE("observed roles: a timeout shows no role, and outside maintenance a lost role is a failure") {
  pair c;
  SUBCASE("timeout") {
    c.set(kind::maintenance, "redis");
    c.monitor("n1", unpromoted, command::call_end::timed_out);
  }
  SUBCASE("managed") {
    c.monitor("n1", unpromoted);
    CHECK(c.s.find(failure_key{redis, node_name{"n1"}}) != nullptr);
  }
  CHECK(c.role_on("n1") == role::promoted);
}

TEST_CASE("observed roles: the replicas are probed when the cluster resumes control") {
  for (const bool is_unmanaged : {false, true})
    for (const bool demotion_was_seen : {false, true}) {
      pair c;
      const auto leave_alone = [&](bool alone) {
        if (!is_unmanaged) return alone ? c.set(kind::maintenance, "redis") : c.lift(kind::maintenance, "redis");
        auto next = c.s.config().value;
        std::ranges::find(next.resources, redis, &config::resource::name)->managed = !alone;
        return c.operator_says(command::config_set{c.s.version_of(configuration_key{}), next});
      };
      REQUIRE(leave_alone(true) == refusal::none);
      if (demotion_was_seen) c.monitor("n1", unpromoted);
      REQUIRE(leave_alone(false) == refusal::none);
      REQUIRE(not_inventoried(c.s, redis, node_name{"n2"}));
      c.probe("n2", "redis", command::finding::promoted);
      CHECK(c.role_on("n2") == role::promoted);
    }
}

} // namespace troupe::cluster::observed_roles_test
