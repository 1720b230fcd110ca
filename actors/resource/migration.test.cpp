#include "actors/resource/bench.hpp"

#include <doctest/doctest.h>

namespace troupe::resource::migration_test {

using namespace test;

TEST_CASE("no stop follows a failed migration") {
  bench b;
  b.w.level = level_for(feature::kept_guests);
  b.w.to = node_name{"n2"};
  b.act(1, action::stop);
  REQUIRE(b.turn() == "run 1 migrate_to");
  SUBCASE("the target is still there") {}
  SUBCASE("the target was fenced") {
    b.w.to = {};
    b.want();
  }
  CHECK(b.ends(exit_of(1)).starts_with("done 1 not-run 1"));
}

TEST_CASE("at level 12, a migration that fails after its target was fenced becomes an ordinary stop") {
  bench b;
  b.w.level = 12;
  b.w.to = node_name{"n2"};
  b.act(1, action::stop);
  REQUIRE(b.turn() == "run 1 migrate_to");
  SUBCASE("the target is still there") {
    CHECK(b.ends(exit_of(1)).starts_with("done 1 failed 1"));
  }
  SUBCASE("the target was fenced") {
    b.w.to = {};
    b.want();
    CHECK(b.ends(exit_of(1)) == "run 1-stop stop");
    CHECK(b.ends(exit_of(0)) == "empty db");
    CHECK(b.ends(exit_of(0)) == "done 1 ok 0; turn back");
  }
}

} // namespace troupe::resource::migration_test
