#include "tools/sim/judges/testing/running_cluster.hpp"
#include "tools/sim/requests/exchange.hpp"

namespace troupe::sim::user_judges_test {

static void request_as_user(running& c, const command::directive& d) {
  c.log.operator_says(d);
  REQUIRE(c.log.last.answer.refused == refusal::none);
  command::command asked{.what = d};
  asked.from.by = {name_of(n1), "root (0)"};
  c.judge->applied(c.now, n1, {{}, c.log.last.answer.index, {}, {}, refusal::none, &asked, &c.log.s});
}

TEST_CASE("request costs: a warning excuses only the services that it names") {
  for (const std::string named : {"", "redis", "db"}) {
    CAPTURE(named);
    running c(requests_announce_costs);
    const command::directive standby{directive_kind::standby, "n1"};
    request_as_user(c, standby);
    console::ordered answer{c.log.last.answer};
    if (!named.empty()) answer.warnings.push_back({{.kind = "would-stop", .resources = {resource_name{named}}}});
    c.both().inner->answered(c.now, {{n1, console::order{standby}}, c.now, answer});
    c.stop("db", n1);
    CHECK(c.objects_after(60s) == (named != "db"));
  }
}

TEST_CASE("request costs: a stop needs no warning for its own resource") {
  running c(requests_announce_costs);
  request_as_user(c, {directive_kind::target_role, "db", false, config::role::stopped});
  c.stop("db", n1);
  CHECK_FALSE(c.objects_after(60s));
}

TEST_CASE("fence tests: only another cause excuses a stop on the tested node") {
  running c(fence_tests_stop_nothing);
  c.strike(faults::fence_fails{{name_of(n1)}});
  request_as_user(c, {.kind = directive_kind::fence,
                      .subject = "n1",
                      .boot = c.log.s.find(cluster::member_key{name_of(n1)})->value.boot});
  bool excused = false;
  SUBCASE("the request is open") {}
  SUBCASE("the request is cancelled") {
    request_as_user(c, {directive_kind::fence, "n1", true});
  }
  SUBCASE("the node is put in standby") {
    request_as_user(c, {directive_kind::standby, "n1"});
    excused = true;
  }
  c.judge->operation({c.now, n1, 1, "db", "", "stop", "", std::nullopt});
  CHECK(c.objects_after(0s) != excused);
}

} // namespace troupe::sim::user_judges_test
