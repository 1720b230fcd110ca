#include "messages/promotion.hpp"

#include "actors/cluster/testing/script.hpp"
#include "actors/console/findings/finders.hpp"
#include "messages/findings/kinds.hpp"

#include <doctest/doctest.h>

namespace troupe::console::promotion_findings_test {

const resource_name redis{"redis"};

struct replicas : cluster::test::script {
  static config::cluster configuration(bool notify) {
    auto c = cluster::test::three_nodes();
    c.resources[1].clone.emplace().notify = notify;
    return c;
  }
  explicit replicas(bool notify)
    : script(configuration(notify)) {
    assemble();
    for (const auto* node : {"n1", "n2", "n3"}) run("redis", node);
    act(config::action::promote, "redis", "n1");
    done("redis", "n1");
  }
  void set_score(const char* node, const char* value) {
    say(command::attributes{{{node_name{node}, command::lifetime::reboot, promotion_attribute(redis), value}}});
  }
  void fence_primary() {
    lose("n1");
    attempt("n1");
    REQUIRE(prove("n1") == refusal::none);
  }
  [[nodiscard]] std::optional<finding> found() const {
    service_line line;
    line.resource = redis;
    line.wanted = config::role::promoted;
    line.now = service_state::not_promoted;
    const auto withheld = withheld_promotion(s, line);
    return withheld ? std::optional(describe(*withheld)) : std::nullopt;
  }
};

TEST_CASE("the loss of data is offered only if all replicas lag, and for the best of them") {
  replicas c(false);
  c.set_score("n2", "1000");
  c.set_score("n3", "1000");
  c.set_score("n2", "5");
  SUBCASE("one lags") {
    c.fence_primary();
    CHECK_FALSE(c.found());
  }
  SUBCASE("both lag") {
    c.set_score("n3", "7");
    CHECK_FALSE(c.found());
    c.fence_primary();
    CHECK(c.found().value().kind == finding_kind::replicas_lag);
    CHECK(c.found().value().next_command == "troupe promote redis NODE --lose-data");
  }
}

TEST_CASE("a failed announcement of a lost primary names its node") {
  replicas c(true);
  c.fence_primary();
  REQUIRE(c.say(command::notice_begun{redis, config::action::demote, {.demoting = {{node_name{"n1"}}}}}) ==
          refusal::none);
  CHECK_FALSE(c.found());
  c.report("n3", {command::notified{redis, 0, c.s.index(), command::notice_stage::after, true}});
  CHECK(c.found().value().kind == finding_kind::demotion_notice_failed);
  CHECK(c.found().value().node == node_name{"n3"});
}

} // namespace troupe::console::promotion_findings_test
