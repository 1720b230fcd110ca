#include "actors/supervisor/testing/planned.hpp"

namespace troupe::supervisor::colocation_waits_test {

using namespace ready_test;

// web starts after disk, vip is colocated with web, and dns with vip.
config::cluster example() {
  auto c = of({plain("disk"), plain("dns"), plain("spare"), plain("vip"), plain("web")});
  c.orders = {ordered("disk", "web")};
  c.colocations = {{"vip", {}, "web", {}}, {"dns", {}, "vip", {}}};
  return c;
}

// The resources that run once all actions are complete. A star marks the promoted role.
std::string running(planned& c) {
  c.settle();
  std::string out;
  for (const auto& [key, held] : c.s.all<cluster::holder_key>())
    out += (out.empty() ? "" : " ") + key.resource.text + (held.value.role == role::promoted ? "*" : "");
  return out;
}

std::string running_without_disk(const config::cluster& config) {
  planned c(config);
  for (const auto& r : config.resources)
    c.assign(r.name.text.c_str(), {"n1"}, r.promotable ? role::promoted : role::started);
  const auto before = running(c);
  REQUIRE(c.ready.waiting().empty());
  c.assign("disk", {});
  auto without = running(c);
  c.assign("disk", {"n1"});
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

TEST_CASE("a colocation with a role applies to that role") {
  auto c = example();
  c.resources.back().promotable.emplace();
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

TEST_CASE("a dependency without an assignment delays a colocated resource, and stops it only if it is disabled") {
  auto config = example();
  planned first(config);
  for (const auto* name : {"web", "vip"}) first.assign(name, {"n1"});
  CHECK(running(first).empty());

  const auto orders = std::exchange(config.orders, {});
  planned c(config);
  for (const auto* name : {"web", "vip"}) c.assign(name, {"n1"});
  REQUIRE(running(c) == "vip web");
  config.orders = orders;
  REQUIRE(c.say(command::config_set{c.s.version_of(cluster::configuration_key{}), config}) == refusal::none);
  c.note();
  CHECK(running(c) == "vip");
  config.resources.front().target = role::stopped;
  REQUIRE(c.say(command::config_set{c.s.version_of(cluster::configuration_key{}), config}) == refusal::none);
  c.note();
  CHECK(running(c).empty());
}

TEST_CASE("a colocated resource stays while its target restarts or is in maintenance") {
  planned c(example());
  for (const auto* name : {"disk", "web", "vip"}) c.assign(name, {"n1"});
  c.settle();
  c.monitor_fails("disk", "n1");
  CHECK(c.settle() == lines{"stop web n1", "stop disk n1", "start disk n1", "start web n1"});
  command::directive maintenance{.kind = command::directive_kind::maintenance, .subject = "web"};
  c.operator_says(maintenance);
  c.note();
  c.assign("disk", {});
  CHECK(running(c) == "vip web");
  maintenance.lifted = true;
  c.operator_says(maintenance);
  c.note();
  CHECK(running(c).empty());
}

} // namespace troupe::supervisor::colocation_waits_test
