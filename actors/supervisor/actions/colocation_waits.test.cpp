// A resource does not start ahead of the blocked target of its colocation, or ahead of a promotion.
#include "actors/supervisor/testing/planned.hpp"

namespace troupe::supervisor::colocation_waits_test {

using namespace ready_test;

// ip must run with app.
config::cluster example() {
  auto c = of({plain("app"), plain("disk"), plain("dns"), plain("ip")});
  c.colocations = {{"ip", {}, "app", {}}};
  return c;
}

// ip must run with the primary of db, and dns with ip.
config::cluster with_primary() {
  auto c = of({plain("db"), plain("dns"), plain("ip")});
  c.resources[0].promotable.emplace();
  c.colocations = {{"ip", {}, "db", role::promoted}, {"dns", {}, "ip", {}}};
  return c;
}

void assign_all(planned& c, const std::vector<const char*>& resources, const char* node) {
  for (const auto* resource : resources) c.assign(resource, {node});
}

void assign_primary(planned& c, const std::vector<const char*>& nodes, const node_name& primary) {
  command::assignment db{resource_name{"db"}, {}};
  for (const auto* n : nodes)
    db.places.push_back({node_name{n}, 0, node_name{n} == primary ? role::promoted : role::started});
  REQUIRE(c.say(command::assigned{{db}}) == refusal::none);
  c.note();
  assign_all(c, {"dns", "ip"}, primary.text.c_str());
}

void fence_n1(planned& c) {
  REQUIRE(c.tell(&script::attempt, "n1", "n2") == refusal::none);
  REQUIRE(c.tell(&script::prove, "n1", "n2") == refusal::none);
}

TEST_CASE("colocation: nothing waits while the target is only on its way") {
  auto config = example();
  config.orders = {ordered("disk", "app")};
  planned c(config);
  assign_all(c, {"app", "disk"}, "n1");
  c.settle();
  assign_all(c, {"app", "disk", "ip"}, "n2");
  CHECK(c.go() == lines{"stop app n1", "start ip n2"});
}

TEST_CASE("colocation: a start waits until the node of the target is fenced, and then begins beside it") {
  auto config = example();
  std::vector<const char*> lost{"app"}, waiting{"ip"};
  lines after_fencing{"start app n2", "start ip n2"};
  SUBCASE("directly") {}
  SUBCASE("through another colocation") {
    config.colocations.push_back({"dns", {}, "ip", {}});
    waiting = {"dns", "ip"};
    after_fencing = {"start app n2", "start dns n2", "start ip n2"};
  }
  SUBCASE("in a cycle") {
    config.colocations.push_back({"app", {}, "ip", {}});
  }
  SUBCASE("through an order, or a group") {
    SUBCASE("order") {
      config.orders = {ordered("disk", "app")};
    }
    SUBCASE("group") {
      config.groups = {{config::group_name{"shop"}, {resource_name{"disk"}, resource_name{"app"}}, {}}};
      config.colocations[0].with = "shop";
    }
    lost = {"disk"};
    waiting = {"app", "ip"};
    after_fencing = {"start disk n2", "start ip n2"};
  }
  SUBCASE("although the target is ordered after the resource") {
    config.orders = {ordered("ip", "app")};
    after_fencing = {"start ip n2"};
  }
  planned c(config);
  for (const auto* resource : lost) c.run(resource, "n1");
  c.tell(&script::lose, "n1");
  assign_all(c, lost, "n2");
  assign_all(c, waiting, "n2");
  CHECK(c.go().empty());
  CHECK(c.waits("ip") == hold::predecessor);
  fence_n1(c);
  CHECK(c.go() == after_fencing);
}

TEST_CASE("colocation: a start waits for the failed stop of the target, or of what must stop before it") {
  auto config = example();
  config.orders = {ordered("app", "dns")};
  planned c(config);
  assign_all(c, {"app", "dns"}, "n1");
  c.settle();
  assign_all(c, {"app", "dns"}, "n2");
  REQUIRE(c.go() == lines{"stop dns n1"});
  const char* stuck = "dns";
  SUBCASE("the dependent") {}
  SUBCASE("the target") {
    stuck = "app";
    c.end("dns", "n1");
    REQUIRE(c.go() == lines{"stop app n1"});
  }
  c.end(stuck, "n1", command::act_end::failed, 1);
  c.assign("ip", {"n2"});
  CHECK(c.go().empty());
  c.operator_says(command::cleanup{});
  c.note();
  REQUIRE(c.go() == lines{std::string("stop ") + stuck + " n1"});
  c.end(stuck, "n1");
  CHECK(std::ranges::count(c.go(), "start ip n2") == 1);
}

TEST_CASE("colocation: a running instance of a clone is enough") {
  auto config = example();
  config.resources[0].clone.emplace();
  planned c(config);
  c.assign("app", {"n1", "n2"});
  c.settle();
  c.tell(&script::lose, "n1");
  assign_all(c, {"app", "ip"}, "n2");
  CHECK(c.go() == lines{"start ip n2"});
}

TEST_CASE("colocation: an optional order does not wait for a resource whose target is blocked") {
  auto config = example();
  config.orders = {ordered("ip", "dns", config::order_kind::optional)};
  planned c(config);
  c.run("app", "n1");
  c.tell(&script::lose, "n1");
  assign_all(c, {"app", "dns", "ip"}, "n2");
  CHECK(c.go() == lines{"start dns n2"});
}

TEST_CASE("colocation: a promotion waits for its blocked target too") {
  auto config = of({plain("app"), plain("db")});
  config.resources[1].promotable.emplace();
  config.colocations = {{"db", role::promoted, "app", {}}};
  planned c(config);
  c.run("app", "n1");
  c.tell(&script::lose, "n1");
  c.assign("app", {"n2"});
  c.assign("db", {"n2"}, role::promoted);
  CHECK(c.settle() == lines{"start db n2"});
  fence_n1(c);
  CHECK(c.go() == lines{"start app n2", "promote db n2"});
}

TEST_CASE("colocation: an address starts during the promotion of the replica that is chosen at last") {
  planned c(with_primary());
  for (const auto* n : {"n1", "n2", "n3"}) c.run("db", n);
  c.act(action::promote, "db", "n1");
  c.done("db", "n1");
  c.tell(&script::lose, "n1");
  assign_primary(c, {"n2", "n3"}, node_name{"n2"});
  CHECK(c.go().empty());
  fence_n1(c);
  assign_primary(c, {"n2", "n3"}, node_name{"n3"});
  CHECK(c.go() == lines{"promote db n3"});
  CHECK(c.go() == lines{"start dns n3", "start ip n3"});
}

TEST_CASE("colocation: an address does not wait for a promotion that is ordered after it") {
  auto config = with_primary();
  config.orders = {ordered("dns", "db")};
  config.orders[0].then_action = action::promote;
  planned c(config);
  assign_primary(c, {"n1"}, node_name{"n1"});
  CHECK(c.settle() == lines{"start db n1", "start dns n1", "start ip n1", "promote db n1"});
}

} // namespace troupe::supervisor::colocation_waits_test
