#include "actors/console/inquiry/departures.hpp"

#include "actors/cluster/testing/script.hpp"

#include <doctest/doctest.h>

namespace troupe::console::departures_test {

struct leavers : cluster::test::script {
  leavers() { assemble(); }
  void mark(const char* name) { say(command::attributes{{leaving_mark(node_name{name}, session(name))}}, name); }
  [[nodiscard]] std::string cost(const char* name) const { return cost_behind_others(s, node_name{name}); }
};

TEST_CASE("of two voters of three that leave at once, the one that the log has first may go") {
  leavers c;
  c.mark("n3");
  c.mark("n1");
  CHECK(c.cost("n3").empty());
  CHECK(c.cost("n1").starts_with("n3 left or began to leave first; without n1 only 1 of 3 votes remain"));
  SUBCASE("who has taken it back is in nobody's way") {
    c.say(command::attributes{{leaving_mark(node_name{"n3"}, {})}}, "n3");
    CHECK(c.cost("n1").empty());
  }
  SUBCASE("who is gone already still is") {
    REQUIRE(c.say(command::node_left{node_name{"n3"}, c.session("n3")}, "n3") == refusal::none);
    CHECK(c.cost("n1").starts_with("n3 left or began to leave first; without n1 only 1 of 3 votes remain"));
  }
  SUBCASE("who has come back is not") {
    c.join("n3");
    CHECK(c.cost("n1").empty());
  }
}

TEST_CASE("of two voters the first takes its vote along, and the other one stays") {
  leavers c;
  c.say(command::voters_elected{{{node_name{"n1"}, journal_id{1}}, {node_name{"n2"}, journal_id{2}}}});
  c.mark("n1");
  c.mark("n2");
  CHECK(c.cost("n1").empty());
  CHECK(c.cost("n2").starts_with("n1 left or began to leave first; without n2 only 0 of 1 votes remain"));
}

} // namespace troupe::console::departures_test
