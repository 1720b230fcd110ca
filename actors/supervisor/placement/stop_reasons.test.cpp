#include "actors/supervisor/placement/stop_reasons.hpp"

#include "actors/cluster/testing/tracking.hpp"
#include "actors/supervisor/testing/planned.hpp"

namespace troupe::supervisor::stop_reasons_test {

using namespace ready_test;
using address::verdict;
using command::directive_kind;
using outages::cause_kind;

config::cluster web_after_db() {
  auto c = of({plain("db"), plain("web"), cluster::test::tracked_address("vip", "10.0.0.9/24")});
  c.orders = {ordered("db", "web")};
  return c;
}

struct on_n1 : planned {
  on_n1()
    : planned(web_after_db()) {
    for (const auto* name : {"db", "web", "vip"}) assign(name, {"n1"});
    settle();
    placed_at = s.index();
  }
  void move_away(const char* resource) {
    std::vector<command::assignment> items{{resource_name{resource}, {{node_name{"n2"}, 0, role::started}}}};
    explain_moves(s, items, placed_at);
    REQUIRE(say(command::assigned{items}) == refusal::none);
  }
  [[nodiscard]] cause_kind reason(const char* resource) const {
    return reason_of_stop(s, cell(resource, "n1")).value().kind;
  }
  log_index placed_at;
};

TEST_CASE("stop reasons: a move has the reason of its placement, also for what depends on it") {
  on_n1 c;
  auto expected = cause_kind::placement;
  SUBCASE("a better node") {}
  SUBCASE("standby") {
    c.operator_says(command::directive{directive_kind::standby, "n1"});
    expected = cause_kind::standby;
  }
  SUBCASE("the failure of a dependent") {
    c.monitor_fails("web", "n1");
    expected = cause_kind::resource_failed;
  }
  SUBCASE("a configuration change") {
    auto next = web_after_db();
    next.locations = {{"db", node_name{"n2"}, score::infinity()}};
    REQUIRE(cluster::test::reconfigure(c, next) == refusal::none);
    expected = cause_kind::configuration;
  }
  c.move_away("db");
  CHECK(c.reason("db") == expected);
  CHECK(c.reason("web") == expected);
}

TEST_CASE("stop reasons: each instance of a clone stops for the standby of its own node") {
  auto proxy = plain("proxy");
  proxy.clone.emplace();
  planned c(of({proxy}));
  c.assign("proxy", {"n1", "n2"});
  c.settle();
  const auto placed_at = c.s.index();
  for (const auto* name : {"n1", "n2"}) c.operator_says(command::directive{directive_kind::standby, name});
  std::vector<command::assignment> items{{resource_name{"proxy"}, {}}};
  explain_moves(c.s, items, placed_at);
  REQUIRE(c.say(command::assigned{items}) == refusal::none);
  for (const auto* name : {"n1", "n2"})
    CHECK(reason_of_stop(c.s, planned::cell("proxy", name)).value().node.text == name);
}

TEST_CASE("stop reasons: a link fault stays the reason when it is over before the stop") {
  on_n1 c;
  REQUIRE(cluster::test::report_tracking(c, "n1", "vip", {verdict::failed}) == refusal::none);
  c.move_away("vip");
  REQUIRE(cluster::test::report_tracking(c, "n1", "vip", {verdict::holds}) == refusal::none);
  CHECK(c.reason("vip") == cause_kind::address_unfit);
}

} // namespace troupe::supervisor::stop_reasons_test
