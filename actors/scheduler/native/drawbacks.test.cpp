// Who must be with a clone, and comes after it, is where an instance runs.
#include "actors/scheduler/native/fixture.hpp"

#include <doctest/doctest.h>

namespace troupe::scheduler::native_drawbacks_test {

using namespace native_fixture;

// An address that must be with a broker, and comes after it.
config::cluster brokers(std::vector<config::resource> more = {}) {
  more.push_back(cloned("broker"));
  more.push_back(plain("address"));
  auto c = cluster_of(3, more);
  c.colocations = {with("address", "broker")};
  c.orders = {{.first = "broker", .then = "address"}};
  return c;
}

TEST_CASE("an address goes at once to where its clone runs, and waits in place if it runs nowhere") {
  auto c = brokers();
  c.locations = {prefers("address", "n1", 100), prefers("address", "n2", 50)};
  world w(c);
  w.commit();
  CHECK(w.at("address") == "n1");
  CHECK_FALSE(w.commit());
  for (auto n : {"n1", "n2", "n3"}) REQUIRE(w.log.start("broker", n) == refusal::none);
  CHECK(w.at("address") == "n1");
  w.log.done("broker", "n3"); // the first good one ends a cold start
  CHECK(w.at("address") == "n3");
  CHECK(w.why("address").rule == decided_by::drawback);
  CHECK(lines_of(w.why("address"))[1].find(", broker is not running there") != std::string::npos);
  CHECK(world::text(place_cluster(w.log.s, outlook::all_goes_well).items[0].places) == "n1"); // they all come
  w.log.done("broker", "n1");
  w.log.done("broker", "n2");
  CHECK(w.at("address") == "n1");
  w.log.report("n1", {command::monitored{resource_name{"broker"}, 0, false, 7, ""}});
  CHECK(w.at("address") == "n2");
  CHECK(world::text(place_cluster(w.log.s, outlook::all_goes_well).items[0].places) == "n2");
  w.commit();
  w.log.stop("broker", "n1");
  w.log.done("broker", "n1");
  CHECK(w.at("address") == "n2");
  CHECK(world::text(place_cluster(w.log.s, outlook::all_goes_well).items[0].places) == "n2");
  w.log.report("n2", {command::monitored{resource_name{"broker"}, 0, false, 7, ""}});
  w.log.lose("n3");
  CHECK(w.at("address") == "n1"); // it runs nowhere now
}

TEST_CASE("an address leaves an instance that is down whatever the kind of its order; without an order it stays") {
  auto c = brokers();
  c.locations = {prefers("address", "n1", 100), prefers("address", "n2", 50)};
  std::string goes_to = "n2";
  SUBCASE("optional") {
    c.orders.at(0).kind = config::order_kind::optional;
  }
  SUBCASE("one way") {
    c.orders.at(0).symmetrical = false;
  }
  SUBCASE("none") {
    c.orders.clear(), goes_to = "n1";
  }
  world w(c);
  w.commit();
  for (auto n : {"n1", "n2", "n3"}) w.log.run("broker", n);
  w.log.report("n1", {command::monitored{resource_name{"broker"}, 0, false, 7, ""}});
  CHECK(w.at("address") == goes_to);
}

TEST_CASE("an address leaves an instance that has died in maintenance: it has to stop there anyway") {
  auto c = brokers();
  c.locations = {prefers("address", "n1", 100), prefers("address", "n2", 50)};
  world w(c);
  w.commit();
  for (auto n : {"n1", "n2", "n3"}) w.log.run("broker", n);
  w.log.operator_says(command::directive{.kind = command::directive_kind::maintenance, .subject = "broker"});
  CHECK(w.at("address") == "n1");
  w.log.report("n1", {command::monitored{resource_name{"broker"}, 0, false, 7, ""}});
  CHECK(w.at("address") == "n2");
}

TEST_CASE(
    "what could go on is not dragged along for an instance that may be back soon, but for one that cannot start") {
  auto c = brokers({plain("db"), plain("web")});
  c.groups = {group("site", {"db", "address", "web"})};
  world w(c);
  w.commit();
  for (auto n : {"n1", "n2", "n3"}) w.log.run("broker", n);
  w.log.report("n1", {command::monitored{resource_name{"broker"}, 0, false, 7, ""}});
  CHECK(w.at("address") == "n1");
  w.fails("broker", "n1", 2, 1);
  for (auto r : {"db", "address", "web"}) CHECK(w.at(r) == "n2");
  SUBCASE("all of it needs the instance") {
    c.colocations = {with("site", "broker")};
    c.orders = {{.first = "broker", .then = "site"}};
    world v(c);
    v.commit();
    for (auto n : {"n1", "n2", "n3"}) v.log.run("broker", n);
    v.log.report("n1", {command::monitored{resource_name{"broker"}, 0, false, 7, ""}});
    for (auto r : {"db", "address", "web"}) CHECK(v.at(r) == "n2");
  }
}

TEST_CASE("an address that needs a primary is told that a replica is not promoted") {
  auto c = brokers();
  auto& broker = *std::ranges::find(c.resources, resource_name{"broker"}, &config::resource::name);
  broker.promotable = {.score = 1};
  broker.target = config::role::promoted;
  c.colocations[0].with_role = config::role::promoted;
  c.orders[0].first_action = config::action::promote;
  world w(c);
  w.commit();
  for (const auto* n : {"n1", "n2", "n3"}) w.log.run("broker", n);
  REQUIRE(w.log.act(config::action::promote, "broker", "n1") == refusal::none);
  w.log.done("broker", "n1");
  CHECK(lines_of(w.why("address")).at(3).find(", broker is not promoted there") != std::string::npos);
}

} // namespace troupe::scheduler::native_drawbacks_test
