// Operations that begin after the log has been idle (replica::unproven_voters).
#include "messages/causes/kinds.hpp"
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

// The leader never gets a vote from a relayed voter.
TEST_CASE("an operation is refused, and does not hang, if a link was cut during an idle pause") {
  const node_name n1{"n1"}, n2{"n2"}, n3{"n3"};
  test_cluster c({"three", 3}, {});
  REQUIRE(std::get<console::node_status>(c.ask(n1, console::ask_status{})).replica.leader == n1);
  c.pass(1min);
  c.strike(faults::partition{{n1}, {n2}});
  c.require(console::order{command::attributes{{{n1, command::lifetime::forever, "ends", "the pause"}}}}, n2);
  c.pass(30s);

  c.ask(n3, console::order{command::operation_requested{operations::leave{n3}}});
  c.pass(2s);
  const auto& all = c.log().all<cluster::operation_key>();
  REQUIRE(all.size() == 1);
  const auto& result = all.begin()->second.value.result;
  REQUIRE(result);
  CHECK(result->why.kind == name_of(cause_kind::needed_as_relay));
}

} // namespace troupe::sim::request_matrix
