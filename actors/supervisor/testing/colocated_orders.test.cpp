// A colocated resource does not run while an order keeps its target down. The scheduler and the planner work together.
#include "actors/scheduler/native/fixture.hpp"
#include "actors/supervisor/testing/planned.hpp"

namespace troupe::supervisor::colocated_orders_test {

using namespace ready_test;
using command::directive_kind;

// web starts after disk, vip is colocated with web, and dns with vip.
config::cluster example() {
  auto c = of({plain("disk"), plain("dns"), plain("spare"), plain("vip"), plain("web")});
  c.orders = {ordered("disk", "web")};
  c.colocations = {{"vip", {}, "web", {}}, {"dns", {}, "vip", {}}};
  return c;
}

void make_promotable(config::resource& r) {
  r.promotable.emplace().score = 1;
  r.clone.emplace().max = 1;
  r.target = role::promoted;
}

void place(planned& c) {
  const auto news = scheduler::changed(scheduler::place_cluster(c.s).items, c.s);
  if (news.empty()) return;
  c.say(command::assigned{news});
  c.note();
}

// The resources that run once all actions are complete. A star marks the promoted role.
std::string running(planned& c) {
  do place(c);
  while (!c.settle().empty());
  std::string out;
  for (const auto& [key, held] : c.s.all<cluster::holder_key>())
    out += (out.empty() ? "" : " ") + key.resource.text + (held.value.role == role::promoted ? "*" : "");
  return out;
}

void request(planned& c, directive_kind kind, const char* subject, bool lifted = false) {
  REQUIRE(c.operator_says(command::directive{.kind = kind, .subject = subject, .lifted = lifted}) == refusal::none);
  c.note();
}

std::string running_without_disk(const config::cluster& config) {
  planned c(config);
  const auto before = running(c);
  REQUIRE(c.ready.waiting().empty());
  request(c, directive_kind::target_role, "disk");
  auto without = running(c);
  request(c, directive_kind::target_role, "disk", true);
  CHECK(running(c) == before);
  return without;
}

TEST_CASE("a colocated resource stops while an order keeps its target down") {
  auto c = example();
  CHECK(running_without_disk(c) == "spare");
  c.orders.push_back(ordered("vip", "web"));
  CHECK(running_without_disk(c) == "spare");
  c.orders[0].or_first = {"spare"};
  CHECK(running_without_disk(c) == "dns spare vip web");
  c.orders[0].at_least = 2;
  CHECK(running_without_disk(c) == "spare");
  c.colocations[0].weight = score{100};
  CHECK(running_without_disk(c) == "dns spare vip");
  c = example();
  c.orders[0].symmetrical = false;
  CHECK(running_without_disk(c) == "dns spare vip web");
}

TEST_CASE("an alternative of an order does not count while another order keeps it down") {
  auto c = example();
  c.orders[0].or_first = {"spare"};
  c.orders.push_back(ordered("disk", "spare"));
  CHECK(running_without_disk(c).empty());
}

TEST_CASE("a colocation with a numbered clone holds while an order keeps the clone down") {
  auto c = of({plain("disk"), plain("vip"), plain("web:0"), plain("web:1")});
  c.resources[2].numbered = {0, 2};
  c.resources[3].numbered = {1, 2};
  c.groups = {scheduler::native_fixture::group("web", {"web:0", "web:1"})};
  c.groups[0].numbered = true;
  c.orders = {ordered("disk", "web")};
  c.colocations = {{"vip", {}, "web", {}}};
  CHECK(running_without_disk(c).empty());
}

TEST_CASE("a colocation of the unpromoted role holds while an order keeps its target down") {
  auto c = example();
  make_promotable(c.resources[3]);
  c.resources[3].target = role::started;
  c.colocations[0].what_role = role::unpromoted;
  CHECK(running_without_disk(c) == "spare");
}

TEST_CASE("a colocation with a role applies to that role") {
  auto c = example();
  make_promotable(c.resources.back());
  SUBCASE("an order prevents the promotion") {
    c.orders[0].then_action = action::promote;
  }
  SUBCASE("a colocation prevents the promotion") {
    c.orders.clear();
    c.colocations.push_back({"web", role::promoted, "disk", {}});
  }
  CHECK(running_without_disk(c) == "dns spare vip web");
  c.colocations[0].with_role = role::promoted;
  CHECK(running_without_disk(c) == "spare web");
}

TEST_CASE("a colocated resource does not start while a dependency of its target has no node") {
  auto config = example();
  for (const auto* node : {"n1", "n2", "n3"})
    config.locations.push_back({"disk", node_name{node}, score::minus_infinity()});
  planned c(config);
  CHECK(running(c) == "spare");
  CHECK(c.waits("web") == hold::predecessor);
}

TEST_CASE("a colocated resource stays while its target restarts or is in maintenance") {
  auto config = example();
  for (const auto* name : {"disk", "web"}) config.locations.push_back({name, node_name{"n1"}, score{10}});
  planned c(config);
  REQUIRE(running(c) == "disk dns spare vip web");
  c.monitor_fails("disk", "n1");
  place(c);
  CHECK(c.settle() == lines{"stop web n1", "stop disk n1", "start disk n1", "start web n1"});
  request(c, directive_kind::maintenance, "web");
  request(c, directive_kind::target_role, "disk");
  CHECK(running(c) == "disk dns spare vip web");
  request(c, directive_kind::maintenance, "web", true);
  CHECK(running(c) == "spare");
}

TEST_CASE("a promotion waits until a resource that the primary must avoid has left") {
  auto config = of({plain("backup"), plain("db")});
  make_promotable(config.resources[1]);
  config.colocations = {{"db", role::promoted, "backup", {}, score::minus_infinity()}};
  planned c(config);
  for (const auto* name : {"backup", "db"}) c.assign(name, {"n1"});
  c.settle();
  c.assign("backup", {"n2"});
  c.assign("db", {"n1"}, role::promoted);
  CHECK(c.go() == lines{"stop backup n1"});
  c.end("backup", "n1");
  CHECK(c.settle() == lines{"start backup n2", "promote db n1"});
  c.assign("backup", {});
  c.settle();
  c.assign("backup", {"n1"});
  c.assign("db", {"n1"});
  CHECK(c.go() == lines{"demote db n1"});
}

TEST_CASE("a start waits until a resource that it must avoid has left the site") {
  auto config = of({plain("a"), plain("b")});
  config.nodes[0].attributes["room"] = config.nodes[1].attributes["room"] = "east";
  config.colocations = {{"a", {}, "b", {}, score::minus_infinity(), "room"}};
  planned c(config);
  c.assign("b", {"n1"});
  c.settle();
  c.assign("b", {"n3"});
  c.assign("a", {"n2"});
  CHECK(c.go() == lines{"stop b n1"});
  c.end("b", "n1");
  CHECK(c.go() == lines{"start a n2", "start b n3"});
}

} // namespace troupe::supervisor::colocated_orders_test
