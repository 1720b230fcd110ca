#include "actors/cluster/testing/script.hpp"
#include "actors/console/inquiry/listings.hpp"

#include <doctest/doctest.h>

namespace troupe::console::versions_test {

using namespace cluster::test;

TEST_CASE("what was in force, who changed it, and what") {
  script c;
  auto formed = c.s.version_of(cluster::configuration_key{});
  auto only = list_versions(c.s);
  REQUIRE(only.versions.size() == 1);
  CHECK(only.versions[0] == version_line{formed, {}, {}, {}, {}, true, {}});
  CHECK(find_version(c.s, log_index{5}).error().text == "version 5 is not stored; the configuration has not been "
                                                        "changed yet");

  auto next = three_nodes();
  next.resources[0].params = {{"port", "5433"}};
  REQUIRE(c.operator_says(command::config_set{formed, next, "a new port"}) == refusal::none);
  auto version = c.s.version_of(cluster::configuration_key{});
  auto all = list_versions(c.s);
  REQUIRE(all.versions.size() == 2);
  auto& newest = all.versions[0];
  CHECK(newest.version == version);
  CHECK(newest.at == stamp{1000s});
  CHECK(newest.user == "alice (1000)");
  CHECK(newest.note == "a new port");
  CHECK(newest.in_force);
  CHECK(newest.changes ==
        std::vector<change_line>{{change_kind::changed, "resource db", {"params.port: unset -> 5433"}, true}});
  CHECK(all.versions[1] == version_line{formed, {}, {}, {}, {}, false, {}});

  auto old = find_version(c.s, formed);
  REQUIRE(old);
  CHECK(old->configuration == three_nodes());
  CHECK(old->past);
  CHECK_FALSE(old->applied);
  CHECK(find_version(c.s, log_index{77}).error().text ==
        "version 77 is not stored; stored versions: " + std::to_string(formed.value) + ", " +
            std::to_string(version.value));
}

} // namespace troupe::console::versions_test
