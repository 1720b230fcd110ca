#include "tests/simulated/requests/test_cluster.hpp"

#include <doctest/doctest.h>

namespace troupe::sim::request_matrix {

// Each commit ends an idle pause, and wakes the coordinator before the slower voter has answered.
TEST_CASE("regular commits do not keep an operation waiting for a slower voter") {
  const node_name n1{"n1"}, n2{"n2"}, n3{"n3"};
  test_cluster c({"three", 3}, {});
  auto quick = c.log().config();
  quick.tolerate = 500ms;
  c.require(console::order{command::config_set{c.log().config_version(), quick}});
  REQUIRE(std::get<console::node_status>(c.ask(n1, console::ask_status{})).replica.leader == n1);
  c.strike(faults::delay{{n2}, {n1}, 20ms});
  c.settle();

  c.require(console::order{command::operation_requested{operations::leave{n3}}});
  for (int i = 0; i < 40 && c.has_daemon(n3); ++i) {
    c.pass(400ms);
    c.require(console::order{command::attributes{{{n1, command::lifetime::forever, "count", std::to_string(i)}}}});
  }
  CHECK_FALSE(c.has_daemon(n3));
}

} // namespace troupe::sim::request_matrix
