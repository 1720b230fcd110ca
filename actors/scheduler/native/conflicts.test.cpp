#include "actors/scheduler/native/conflicts.hpp"

#include "actors/scheduler/native/repair_fixture.hpp"

namespace troupe::scheduler::native_conflicts_test {

using namespace native_fixture;
using config::role;
using texts = std::vector<std::string>;

std::vector<conflict> conflicts_of(const world& w, const char* resource) {
  return find_conflicts(w.log.s, w.placed(), w.looks, {resource_name{resource}});
}

texts rules_against(const world& w, const char* resource) {
  const auto found = conflicts_of(w, resource);
  REQUIRE(found.size() == 1);
  return found.front().rules;
}

// web can run only on n3. The other resources and rules have nothing to do with that.
config::cluster example() {
  auto c = cluster_of(3, {plain("disk"), plain("log"), cloned("proxy"), plain("vip"), plain("web")});
  c.colocations = {with("log", "disk"), with("web", "disk"), with("web", "proxy"), with("web", "vip")};
  c.locations = {prefers("disk", "n1", never), prefers("vip", "n2", never), prefers("log", "n2", 10)};
  return c;
}

TEST_CASE("conflict: it has only the rules that keep the resource down") {
  world w(example());
  w.commit();
  CHECK(conflicts_of(w, "web").empty());
  w.direct(directive_kind::standby, "n3");
  w.commit();
  CHECK(rules_against(w, "web") == texts{"web must run with disk", "web must run with vip", "location of vip on n2",
                                         "location of disk on n1", "n3: in standby"});
  CHECK(conflicts_of(w, "disk").empty());
}

TEST_CASE("conflict: a missing ticket is enough, although a location bans one node too") {
  auto c = cluster_of(2, {plain("app")});
  c.locations = {prefers("app", "n1", never)};
  c.tickets = {{.name = "t", .what = "app"}};
  CHECK(rules_against(world(c), "app") == texts{"ticket t is not granted"});
}

TEST_CASE("conflict: a stopped dependency is expected") {
  auto c = cluster_of(2, {plain("db"), plain("web")});
  c.orders = {{.first = "db", .then = "web"}};
  world w(c);
  w.direct(directive_kind::target_role, "db");
  CHECK(rules_against(w, "web") == texts{"web must start after db", "db is stopped on request"});
  CHECK(conflicts_of(w, "web").at(0).is_expected);
  CHECK(conflicts_of(w, "db").empty());
}

TEST_CASE("conflict: it names the resource that has the capacity") {
  auto c = cluster_of(1, {using_cpus("a", 3, 10), using_cpus("b", 3), using_cpus("c", 1)});
  give_cpus(c, {4});
  CHECK(rules_against(world(c), "b") == texts{"the capacity for cpu", "a keeps running"});
}

TEST_CASE("conflict: of a promotion") {
  auto c = cluster_of(2, {cloned("backup"), promotable("db")});
  c.colocations = {{"db", role::promoted, "backup", {}, score{never}}};
  world w(c);
  assign(w, "backup=n1 backup=n2");
  const auto found = conflicts_of(w, "db");
  REQUIRE(found.size() == 1);
  CHECK(found[0].role == role::promoted);
  CHECK(found[0].rules == texts{"db (promoted) must not run with backup", "backup keeps running on 2 nodes"});
}

TEST_CASE("conflict: a configuration has the same one as its cluster") {
  auto c = example();
  CHECK(conflicts_in_configuration(c).empty());
  c.locations.push_back(prefers("proxy", "n3", never));
  const auto found = conflicts_in_configuration(c);
  REQUIRE(found.size() == 1);
  CHECK(found[0].rules == rules_against(world(c), "web"));
}

TEST_CASE("conflict: what only a cluster knows counts in favour of a configuration") {
  auto c = cluster_of(2, {promotable("db"), plain("vip")});
  c.resources[0].promotable->score.reset();
  c.colocations = {with_primary("vip", "db")};
  c.tickets = {{.name = "site", .what = "vip"}};
  c.locations = {{"vip", {}, score{never}, "not pingd"}};
  CHECK(conflicts_in_configuration(c).empty());
  for (auto& n : c.nodes) n.attributes["kind"] = "small";
  c.locations.push_back({"vip", {}, score{never}, "kind == small"});
  CHECK(conflicts_in_configuration(c).size() == 1);
}

TEST_CASE("broken rules: an instance in maintenance is reported until it has been repaired") {
  auto c = cluster_of(2, {plain("address"), cloned("agent")});
  c.colocations = {with("agent", "address"), with("address", "agent")};
  world w(c);
  assign(w, "address=n1 agent=n1 agent=n2");
  w.log.run("address", "n1");
  for (const auto* node : {"n1", "n2"}) w.log.run("agent", node);
  w.direct(directive_kind::maintenance, "agent");
  CHECK_FALSE(w.commit());
  const auto broken = broken_rules(w.log.s);
  REQUIRE(broken.size() == 1);
  CHECK(broken[0].node == node_name{"n2"});
  CHECK(broken[0].rule == "agent must run with address");
  w.log.operator_says(command::directive{directive_kind::maintenance, "agent", true});
  for (const auto* node : {"n1", "n2"}) w.log.probe(node, "agent", command::finding::started);
  CHECK(broken_rules(w.log.s).empty());
  CHECK(committed(w, "agent") == "n1");
}

} // namespace troupe::scheduler::native_conflicts_test
