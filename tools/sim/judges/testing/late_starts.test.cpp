#include "tools/sim/judges/testing/court.hpp"

#include <doctest/doctest.h>

namespace troupe::sim::judges_test {

TEST_CASE("I3: what a system starts late is looked for, or is not") {
  court c(late_starts());
  c.start("db", n1);
  c.truth(truth_kind::started_unseen, n2, "db");
  pass(c, 20s);
  SUBCASE("it is") {
    c.begins(n2, "db", "glance-1", "monitor");
    pass(c, 60s);
    CHECK(c.verdict().empty());
  }
  SUBCASE("another agent hangs there") {
    c.begins(n2, "redis", "glance-1", "monitor");
    pass(c, 60s);
    CHECK(c.verdict().empty());
  }
  SUBCASE("it is not") {
    pass(c, 60s);
    CHECK(c.verdict() == "I3 the system of n2 has started db, and nobody looks for it there");
  }
}

} // namespace troupe::sim::judges_test
