// Proposals that leave a resource down or break a rule.
#include "actors/scheduler/native/repair_fixture.hpp"

#include <fmt/format.h>

namespace troupe::scheduler::native_repair_test {

using namespace native_fixture;
using config::role;

config::cluster with_two_targets(const char* name, std::size_t nodes = 3) {
  auto c = cluster_of(nodes, {plain(name), plain("disk"), plain("vip")});
  c.colocations = {with(name, "disk"), with(name, "vip")};
  return c;
}

TEST_CASE("repair: a resource with two colocations fails over, whatever its name") {
  for (const std::string name : {"app", "web"}) {
    world w(with_two_targets(name.c_str()));
    assign(w, name + "=n1 disk=n1 vip=n1");
    w.direct(directive_kind::standby, "n1");
    const auto places = committed(w, name + " disk vip");
    CHECK((places == "n2, n2, n2" || places == "n3, n3, n3"));
  }
}

TEST_CASE("repair: a legal and complete proposal is not changed") {
  world w(with_two_targets("web"));
  assign(w, "web=n2 disk=n2 vip=n2");
  CHECK(w.placed().repairs.changed.empty());
  CHECK_FALSE(w.commit());
}

TEST_CASE("repair: the fewest resources move") {
  auto c = with_two_targets("web");
  c.stickiness = score{100};
  c.resources.push_back(plain("zone"));
  for (const auto* burden : {"disk", "vip"}) {
    c.colocations.resize(2);
    c.colocations.push_back(with("zone", burden));
    world w(c);
    const std::string node = burden == std::string("disk") ? "n1" : "n2";
    assign(w, "disk=n1 vip=n2 zone=" + node);
    CHECK(committed(w, "web disk vip zone") == fmt::format("{0}, {0}, {0}, {0}", node));
  }
}

TEST_CASE("repair: a resource does not move from the node that an operator has chosen") {
  auto c = with_two_targets("web");
  world w(c);
  assign(w, "disk=n1 vip=n2");
  w.direct(directive_kind::move, "disk", role::stopped, "n1");
  w.direct(directive_kind::move, "vip", role::stopped, "n2");
  CHECK(committed(w, "web disk vip") == "-, n1, n2");
  w.lift(directive_kind::move, "disk");
  CHECK(committed(w, "web disk vip") == "n2, n2, n2");
  w.direct(directive_kind::move, "vip", role::stopped, "n3");
  CHECK(committed(w, "web disk vip") == "n3, n3, n3");
}

TEST_CASE("repair: nothing moves for a resource without influence, unless it has to move anyway") {
  auto c = with_two_targets("web", 4);
  SUBCASE("critical") {
    c.resources.back().critical = false;
  }
  SUBCASE("influence") {
    c.colocations[0].influence = c.colocations[1].influence = false;
  }
  world w(c);
  assign(w, "disk=n1 vip=n2");
  CHECK(committed(w, "web disk vip") == "-, n1, n2");
  w.direct(directive_kind::standby, "n1");
  CHECK(committed(w, "web disk vip") == "n2, n2, n2");
}

TEST_CASE("repair: a later member moves its group") {
  auto c = cluster_of(3, {plain("db"), plain("site"), plain("vip")});
  c.stickiness = score{100};
  c.groups = {group("web", {"vip", "site"})};
  c.colocations = {with("site", "db")};
  c.locations = {prefers("db", "n1", never)};
  world w(c);
  assign(w, "vip=n1 db=n2");
  CHECK(committed(w, "db vip site") == "n2, n2, n2");
}

TEST_CASE("repair: a clone runs wherever both of its targets do") {
  auto c = cluster_of(3, {interleaved("dlm"), interleaved("iscsi"), interleaved("mount")});
  c.locations = {prefers("iscsi", "n3", never)};
  c.colocations = {with("mount", "dlm"), with("mount", "iscsi")};
  world w(c);
  CHECK(committed(w, "mount") == "n1 n2");
}

TEST_CASE("repair: an instance that an order keeps down is not assigned while its clone serves") {
  auto c = cluster_of(3, {interleaved("api"), interleaved("cache")});
  c.orders = {{.first = "cache", .then = "api"}};
  c.locations = {prefers("cache", "n3", never)};
  world w(c);
  CHECK(committed(w, "api") == "n1 n2");
  w.direct(directive_kind::target_role, "cache");
  CHECK(committed(w, "api") == "n1 n2 n3");
}

TEST_CASE("repair: a resource that an order keeps down takes no capacity from another") {
  auto c = cluster_of(1, {using_cpus("a", 4, 10), using_cpus("b", 4), plain("disk")});
  give_cpus(c, {4});
  c.orders = {{.first = "disk", .then = "a"}};
  world w(c);
  CHECK(committed(w, "a b") == "n1, -");
  w.direct(directive_kind::target_role, "disk");
  CHECK(committed(w, "a b") == "-, n1");
}

TEST_CASE("repair: the primary keeps apart from a clone") {
  auto c = cluster_of(3, {cloned("backup"), promotable("db")});
  c.locations = {prefers("backup", "n1", never), prefers("backup", "n3", never), prefers("db", "n2", 50)};
  c.colocations = {{"db", role::promoted, "backup", {}, score{never}}};
  world w(c);
  w.direct(directive_kind::standby, "n1");
  CHECK(committed(w, "db backup") == "n2 n3*, n2");
}

TEST_CASE("repair: a resource wins over a new instance of a clone, unless the clone has a maximum to reach") {
  auto c = cluster_of(3, {plain("a"), cloned("z")});
  c.colocations = {with("a", "z", never)};
  world everywhere(c);
  assign(everywhere, "z=n1 z=n2");
  CHECK(committed(everywhere, "a z") == "n3, n1 n2");
  c.resources[1].clone->max = 2;
  world two(c);
  assign(two, "a=n3 z=n1 z=n2");
  two.direct(directive_kind::standby, "n1");
  CHECK(committed(two, "a z") == "-, n2 n3");
}

TEST_CASE("repair: a cycle of colocations through a clone holds on every node") {
  auto c = cluster_of(2, {plain("address"), cloned("agent")});
  c.colocations = {with("agent", "address"), with("address", "agent")};
  world w(c);
  w.commit();
  CHECK(w.at("address") != "-");
  CHECK(committed(w, "agent") == w.at("address"));
}

TEST_CASE("repair: the capacity is shared out so that all fit") {
  auto c = cluster_of(3, {using_cpus("vm1", 4), using_cpus("vm2", 8)});
  give_cpus(c, {16, 8, 4});
  world w(c);
  assign(w, "vm1=n1 vm2=n1");
  w.direct(directive_kind::standby, "n1");
  CHECK(committed(w, "vm1 vm2") == "n3, n2");
}

TEST_CASE("repair: a lower priority gives way, and an equal one does not") {
  for (const std::int32_t priority : {0, 10}) {
    auto c = cluster_of(2, {plain("a"), plain("b")});
    c.resources[0].priority = priority;
    c.colocations = {with("a", "b", never)};
    world w(c);
    w.direct(directive_kind::standby, "n2");
    CHECK(committed(w, "a b") == (priority > 0 ? "n1, -" : "-, n1"));
  }
}

TEST_CASE("repair: it moves a healthy resource, and keeps a clone with its target") {
  auto c = with_two_targets("web");
  c.resources.push_back(cloned("zone"));
  c.colocations.push_back(with("zone", "disk"));
  c.colocations.push_back(with("disk", "zone"));
  world w(c);
  assign(w, "disk=n1 vip=n2 zone=n1");
  for (const auto& [resource, node] : {std::pair{"disk", "n1"}, {"vip", "n2"}, {"zone", "n1"}})
    w.log.run(resource, node);
  CHECK(committed(w, "web disk vip zone") == "n1, n1, n1, n1");
}

TEST_CASE("repair: it places resources that do not run yet") {
  world w(with_two_targets("web"));
  CHECK(committed(w, "web") != "-");
}

config::cluster all_apart(std::size_t nodes, std::size_t resources) {
  std::vector<config::resource> all;
  for (std::size_t i = 0; i < resources; ++i) all.push_back(plain(fmt::format("r{:02}", i)));
  auto c = cluster_of(nodes, all);
  for (std::size_t i = 0; i < resources; ++i)
    for (std::size_t j = 0; j < i; ++j)
      c.colocations.push_back(with(all[i].name.text.c_str(), all[j].name.text.c_str(), never));
  return c;
}

TEST_CASE("repair: it reports a search that reaches its limit, and still obeys the rules") {
  CHECK(world(all_apart(4, 5)).placed().repairs.undecided.empty());
  world w(all_apart(12, 13));
  w.commit();
  const auto placed = w.placed();
  CHECK(changed(placed.items, w.log.s).empty());
  REQUIRE(placed.repairs.undecided.size() == 1);
  CHECK(placed.items[*placed.repairs.undecided.begin()].places.empty());
  std::set<node_name> used;
  for (const auto& item : placed.items)
    for (const auto& p : item.places) CHECK(used.insert(p.node).second);
  CHECK(used.size() == 12);
}

TEST_CASE("repair: an overloaded cluster needs no search") {
  std::vector<config::resource> all;
  for (int i = 0; i < 80; ++i) all.push_back(using_cpus(fmt::format("vm{:02}", i), 3));
  auto c = cluster_of(20, all);
  give_cpus(c, std::vector(20, 11));
  const auto placed = world(c).placed();
  CHECK(placed.repairs.undecided.empty());
  CHECK(std::ranges::count_if(placed.items, [](const auto& item) { return item.places.empty(); }) == 20);
}

TEST_CASE("repair: a long group moves as a whole") {
  std::vector<config::resource> all{plain("db")};
  config::group g{config::group_name{"g"}, {}, {}};
  std::string places = "db=n2";
  for (int i = 0; i < 200; ++i) {
    all.push_back(plain(fmt::format("m{:03}", i)));
    g.members.push_back(all.back().name);
    if (i < 199) places += fmt::format(" m{:03}=n1", i);
  }
  auto c = cluster_of(5, all);
  c.groups = {g};
  c.colocations = {with("m199", "db")};
  c.locations = {prefers("db", "n1", never)};
  world w(c);
  assign(w, places);
  CHECK(committed(w, "db m000 m199") == "n2, n2, n2");
}

} // namespace troupe::scheduler::native_repair_test
