#include "tools/client/settle/ending.hpp"

#include <doctest/doctest.h>

namespace troupe::cli::settle::ending_test {

using kind = command::directive_kind;
using console::phase, console::settle_result;

const node_name n1{"n1"}, n2{"n2"};
const resource_name app{"app"}, db{"db"};
const console::settle_verdict starting{settle_result::pending, "start"}, failing{settle_result::blocked, "failed"};
const command::directive stop{.kind = kind::target_role, .subject = "db", .role = config::role::stopped},
    drain{.kind = kind::standby, .subject = "east"}, ban{.kind = kind::ban, .subject = "shop", .node = n1},
    move{.kind = kind::move, .subject = "db", .to = n2};

console::cluster_status with_db_on_n1() {
  console::cluster_status c;
  c.members = {{.node = n1, .here = console::presence::joined, .site = "east"},
               {.node = n2, .here = console::presence::joined}};
  c.holders = {{db, 0, n1, phase::running, config::role::started}};
  c.services = {{.resource = db, .group = "shop", .wanted = config::role::started}};
  return c;
}

TEST_CASE("ending: it is reached when the instance is gone, whatever happens on other nodes") {
  for (const auto& request : {stop, drain, ban, move}) {
    auto c = with_db_on_n1();
    CHECK(assess_ending(c, {request}, starting).kind == settle_result::pending);
    CHECK(assess_ending(c, {request}, {}).kind == settle_result::blocked);
    c.holders[0].open = config::action::stop;
    CHECK(assess_ending(c, {request}, failing).kind == settle_result::pending);
    c.holders.clear();
    CHECK(assess_ending(c, {request}, starting).reached());
    CHECK(assess_ending(c, {request}, failing).reached());
  }
}

TEST_CASE("ending: an instance that may still appear is awaited") {
  auto c = with_db_on_n1();
  c.holders.clear();
  SUBCASE("it was assigned before the request") {
    c.services[0].places = {{n1}};
  }
  SUBCASE("its node has not been probed") {
    c.members[0].not_probed = 1;
  }
  SUBCASE("the lists are cut") {
    c.left_out = 1;
  }
  for (const auto& request : {stop, drain, ban, move}) CHECK(assess_ending(c, {request}, starting) == starting);
}

TEST_CASE("ending: maintenance is a failure, also while the cluster is busy") {
  auto c = with_db_on_n1();
  c.directives = {{.kind = kind::maintenance, .subject = "shop"}};
  for (const auto& request : {stop, drain, ban, move})
    CHECK(assess_ending(c, {request}, starting).kind == settle_result::blocked);
  CHECK(assess_leftovers(c, {.kind = kind::shutdown}).kind == settle_result::blocked);
  CHECK(assess_leftovers(c, {.kind = kind::standby, .subject = "n2"}).reached());
}

TEST_CASE("ending: the move of a primary ends with its demotion") {
  auto c = with_db_on_n1();
  c.services[0].promotable = true;
  c.services[0].wanted = c.holders[0].role = config::role::promoted;
  c.holders.push_back({db, 1, n2, phase::running, config::role::started});
  CHECK(assess_ending(c, {move}, starting).kind == settle_result::pending);
  c.holders[0].role = config::role::started;
  CHECK(assess_ending(c, {move}, starting).reached());
}

TEST_CASE("ending: the stop of a dependent keeps the wait alive until it is overdue") {
  auto c = with_db_on_n1();
  c.holders.insert(c.holders.begin(), {app, 0, n2, phase::running, config::role::started, 0, config::action::stop});
  CHECK_FALSE(is_ending(c, {stop}));
  c.waits = {{.resource = db, .node = n1, .why = console::wait_reason::ordered_stop, .blocking_resource = app}};
  CHECK(is_ending(c, {stop}));
  c.overdue = {{.resource = app, .node = n2}};
  CHECK_FALSE(is_ending(c, {stop}));
}

} // namespace troupe::cli::settle::ending_test
