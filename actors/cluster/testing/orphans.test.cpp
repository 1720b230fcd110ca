#include "actors/cluster/attributes/attributes.hpp"
#include "actors/cluster/requests/removed_requests.hpp"
#include "actors/cluster/testing/claim_script.hpp"

#include <doctest/doctest.h>

namespace troupe::cluster::orphans_test {

using test::claim_script;
using origins = claim_script::origins;
using kind = command::directive_kind;
using origin = command::origin_kind;
using config::role;

void set_score(claim_script& c, reason why, const char* name = "master-redis") {
  command::command set{{.level = c.s.constitution().level, .at = c.clock, .why = why, .by = {node_name{"n1"}}},
                       command::attributes{{{node_name{"n1"}, command::lifetime::forever, name, "1001"}}}};
  REQUIRE(apply(c.s, c.s.index().next(), set).answer.refused == refusal::none);
}

bool has_score(const claim_script& c, const char* resource = "redis") {
  return promotion_score(c.s, resource_name{resource}, node_name{"n1"}).has_value();
}

void add_redis(claim_script& c, config::parameters params = {}) {
  REQUIRE(c.reconfigure([&](config::cluster& next) {
    next.resources.push_back(test::three_nodes().resources[1]);
    next.resources.back().params = params;
  }) == refusal::none);
}

TEST_CASE("orphans: requests go with the configuration, and scores with the last instance") {
  claim_script c;
  c.run("redis", "n1");
  set_score(c, reason::operator_request);
  c.set(kind::target_role, "redis", role::started);
  c.operator_says(command::directive{.kind = kind::move, .subject = "redis", .to = node_name{"n2"}});
  c.operator_says(command::directive{.kind = kind::ban, .subject = "redis", .node = node_name{"n3"}});
  REQUIRE(c.remove("redis") == refusal::none);
  CHECK(c.s.all<directive_key>().empty());
  CHECK(has_score(c));
  c.stop("redis", "n1");
  c.done("redis", "n1");
  CHECK(!has_score(c));
}

TEST_CASE("orphans: a namesake gets no score of an agent, but one that an operator has prepared") {
  for (const auto why : {reason::result, reason::operator_request}) {
    claim_script c;
    c.remove("redis");
    set_score(c, why);
    add_redis(c);
    CHECK(has_score(c) == (why == reason::operator_request));
  }
}

TEST_CASE("orphans: an active resource keeps its score only if the same service is added again") {
  for (const bool same : {true, false}) {
    claim_script c;
    c.run("redis", "n1");
    set_score(c, reason::result);
    c.remove("redis");
    add_redis(c, same ? config::parameters{} : config::parameters{{"port", "1"}});
    CHECK(has_score(c) == same);
  }
}

TEST_CASE("orphans: a removed member stays in its group's maintenance until that ends") {
  claim_script c;
  c.run("db", "n1");
  c.set(kind::maintenance, "shop");
  SUBCASE("the group stays") {
    REQUIRE(c.remove("db") == refusal::none);
  }
  SUBCASE("only the group is removed") {
    REQUIRE(c.reconfigure([](config::cluster& next) { next.groups.clear(); }) == refusal::none);
  }
  SUBCASE("the group is removed too") {
    REQUIRE(c.remove("db") == refusal::none);
    REQUIRE(c.remove("app") == refusal::none);
    CHECK(c.claims(kind::maintenance, "app").empty());
  }
  CHECK(c.claims(kind::maintenance, "db") == origins{origin::former_group});
  CHECK(c.stop("db", "n1") != refusal::none);
  CHECK(c.lift(kind::maintenance, "shop") == refusal::none);
  CHECK(c.s.all<directive_key>().empty());
}

TEST_CASE("orphans: a move ends with its destination, and a site's standby when the node leaves the site") {
  claim_script c;
  c.reconfigure([](config::cluster& next) {
    next.nodes.push_back(next.nodes.back());
    next.nodes.back().name = node_name{"n4"};
  });
  REQUIRE(c.operator_says(command::directive{.kind = kind::move, .subject = "db", .to = node_name{"n4"}}) ==
          refusal::none);
  c.set(kind::standby, "a");
  REQUIRE(c.reconfigure([](config::cluster& next) {
    next.nodes.pop_back();
    next.nodes[0].site = {};
  }) == refusal::none);
  CHECK(c.claims(kind::move, "db").empty());
  CHECK(c.claims(kind::standby, "n1").empty());
  CHECK(c.claims(kind::standby, "n2") == origins{origin::site});
}

TEST_CASE("orphans: a grant ends with the last resource that needs the ticket") {
  auto configuration = test::with_site_and_group();
  configuration.tickets = {{"pay", "redis"}, {"pay", "db"}};
  claim_script c(configuration);
  c.operator_says(command::ticket_set{"pay", command::ticket_state::granted});
  c.remove("redis");
  CHECK(c.s.find(ticket_key{"pay"}) != nullptr);
  c.remove("db");
  CHECK(c.s.find(ticket_key{"pay"}) == nullptr);

  c.operator_says(command::ticket_set{"pay", command::ticket_state::granted}); // before it is configured
  REQUIRE(c.reconfigure([](config::cluster& next) { next.tickets = {{"pay", "app"}}; }) == refusal::none);
  CHECK(c.s.find(ticket_key{"pay"}) != nullptr);
}

TEST_CASE("orphans: only a rollback finds the stop of a removed resource") {
  claim_script c;
  const auto before = c.s.version_of(configuration_key{});
  c.set(kind::target_role, "redis");
  c.set(kind::target_role, "db", role::started);
  c.remove("redis");
  c.remove("db");
  CHECK(requests_for_rollback(c.s, before) ==
        std::vector{command::directive{.kind = kind::target_role, .subject = "redis"}});
  CHECK(c.survives_snapshot());
  add_redis(c);
  CHECK(c.s.all<directive_key>().empty());
  CHECK(requests_for_rollback(c.s, before).empty());
}

} // namespace troupe::cluster::orphans_test
