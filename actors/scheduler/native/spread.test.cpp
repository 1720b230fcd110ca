#include "actors/scheduler/native/fixture.hpp"

#include <doctest/doctest.h>

namespace troupe::scheduler::spread_test {

using namespace native_fixture;

std::map<std::string, int> load_of(const world& w) {
  std::map<std::string, int> load;
  for (const auto& item : w.placed().items)
    for (const auto& place : item.places) ++load[place.node.text];
  return load;
}

TEST_CASE("resources that are added one at a time are spread, in any order of names") {
  for (std::string names : {"hgfedcba", "abcdefgh", "dhbfagce"})
    for (int instances : {1, 2}) {
      INFO(names, " ", instances);
      world w(cluster_of(4, {}));
      std::vector<config::resource> resources;
      for (char letter : names) {
        std::string name(1, letter);
        resources.push_back(instances == 1 ? plain(name) : cloned(name, 2));
        auto version = w.log.s.version_of(cluster::configuration_key{});
        REQUIRE(w.log.operator_says(command::config_set{version, cluster_of(4, resources)}) == refusal::none);
        CHECK(changed(w.placed().items, w.log.s).size() == 1);
        w.commit();
      }
      for (const auto& entry : load_of(w)) CHECK(entry.second == 2 * instances);
    }
}

TEST_CASE("a failover goes to the node with the fewest resources") {
  world w(cluster_of(3, {plain("a"), plain("z")}));
  w.commit();
  REQUIRE(w.places("a z") == "n1, n2");
  w.log.lose("n1");
  CHECK(w.places("a z") == "n3, n2");
  CHECK(w.why("a").rule == decided_by::fewest);
}

TEST_CASE("the reason for a choice among equal nodes follows the placement policy") {
  auto c = cluster_of(2, {plain("a")});
  c.placement = config::placement_policy::packed;
  CHECK(world(c).why("a").rule == decided_by::first_fit);
  c.placement = config::placement_policy::balanced;
  CHECK(world(c).why("a").rule == decided_by::most_capacity);
}

} // namespace troupe::scheduler::spread_test
