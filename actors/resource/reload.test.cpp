#include "actors/resource/bench.hpp"

#include <doctest/doctest.h>

namespace troupe::resource::test {

TEST_CASE("a reload runs once for each definition, and again if an action overtook it") {
  bench b;
  b.w.held = true;
  b.w.reload = b.how;
  b.w.reload->defined_at = log_index{50};
  CHECK(b.want() == "turn? probe");
  CHECK(b.turn() == "run reload-7.1.1 reload-agent");
  SUBCASE("once") {
    CHECK(b.ends(agents::exited{}) == "reloaded 50 0; turn back");
    CHECK(b.core.at_rest());
  }
  SUBCASE("a newer definition") {
    b.w.reload->defined_at = log_index{51};
    CHECK(b.want().empty());
    CHECK(b.ends(agents::exited{}) == "reloaded 50 0; turn back; turn? probe");
  }
  SUBCASE("an action waits for it") {
    auto reload = std::exchange(b.w.reload, {});
    CHECK(b.act(60, action::promote).empty());
    CHECK(b.ends(agents::exited{}) == "reloaded 50 0; turn back; turn? act");
    b.turn();
    b.ends(agents::exited{});
    b.w.reload = reload;
    CHECK(b.closed() == "turn? probe");
  }
}

} // namespace troupe::resource::test
