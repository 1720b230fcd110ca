#include "actors/env/plant.hpp"
#include "tools/sim/judges/judges.hpp"
#include "tools/sim/judges/testing/court.hpp"
#include "tools/sim/plants/kernel_plants.hpp"

#include <doctest/doctest.h>

namespace troupe::sim::ownership_test {

using namespace judges_test;
using command::directive_kind;

void request(court& c, const command::body& what, const plant_set& planted, bool by_operator = true) {
  command::command sent{{.at = c.log.clock, .by = {node_name{"n1"}}}, what};
  if (by_operator) sent.from.by.user = "alice (1000)";
  c.log.last = cluster::apply(c.log.s, c.log.s.index().next(), sent);
  REQUIRE(c.log.last.answer.refused == refusal::none);
  cluster::kernel_plants::spoil_state(c.log.s, sent, c.log.last, planted);
  c.judge->applied(c.now, n1, {{}, c.log.last.answer.index, {}, {}, refusal::none, &sent, &c.log.s});
}

TEST_CASE("ownership: an operator's standby must not erase the node's own") {
  for (const auto& planted : {plant_set{}, plant_set{plant::erase_other_claims}}) {
    court c(claims_end_by_their_origin());
    const command::directive standby{.kind = directive_kind::standby, .subject = "n1"};
    request(c, standby, planted, false);
    request(c, standby, planted);
    request(c, command::directive{.kind = directive_kind::standby, .subject = "n1", .lifted = true}, planted);
    CHECK(c.verdict().empty() == planted.empty());
  }
}

TEST_CASE("ownership: a request must not outlive its resource") {
  for (const auto& planted : {plant_set{}, plant_set{plant::keep_removed_requests}}) {
    court c(records_end_with_their_object());
    request(c, command::directive{.kind = directive_kind::target_role, .subject = "redis"}, planted);
    auto next = c.log.s.config().value;
    next.resources.pop_back();
    request(c, command::config_set{c.log.s.version_of(cluster::configuration_key{}), next}, planted);
    CHECK(c.verdict().empty() == planted.empty());
  }
}

TEST_CASE("ownership: the stop of a group must reach its members, also after a rename") {
  for (const auto& planted : {plant_set{}, plant_set{plant::keep_older_requests}, plant_set{plant::forget_stops}}) {
    court c(starts_and_stops_hold());
    const auto group_db_as = [&](const char* name) {
      auto next = c.log.s.config().value;
      next.groups = {{config::group_name{name}, {resource_name{"db"}}, {}}};
      request(c, command::config_set{c.log.s.version_of(cluster::configuration_key{}), next}, planted);
    };
    group_db_as("shop");
    request(c, command::directive{.kind = directive_kind::target_role, .subject = "shop"}, planted);
    group_db_as("store");
    CHECK(c.verdict().empty() == planted.empty());
  }
}

} // namespace troupe::sim::ownership_test
