#include "actors/cluster/testing/script.hpp"
#include "actors/console/inquiry/listings.hpp"
#include "messages/causes/kinds.hpp"
#include "messages/findings/kinds.hpp"

#include <doctest/doctest.h>

namespace troupe::console::operation_view_test {

std::vector<finding_kind> kinds_in_status(const cluster::state& s) {
  cluster_status status;
  add_operations(status, s, s.now());
  std::vector<finding_kind> kinds;
  for (const auto& f : status.findings) kinds.push_back(f.kind);
  return kinds;
}

TEST_CASE("status shows an operation while it runs, and its failure until that is dismissed") {
  cluster::test::script c;
  c.assemble();
  c.operator_says(command::operation_requested{operations::remove_node{node_name{"n3"}}});
  const auto id = c.s.index();
  CHECK(kinds_in_status(c.s) == std::vector{finding_kind::operation_running});

  const operations::final_result timed_out{operations::ending::timed_out, {name_of(cause_kind::deadline)}, true};
  REQUIRE(c.say(command::operation_advanced{id, id, {.result = timed_out}}) == refusal::none);
  CHECK(kinds_in_status(c.s) == std::vector{finding_kind::operation_failed});

  REQUIRE(c.operator_says(command::operation_cancelled{id, "remove-node"}) == refusal::none);
  CHECK(kinds_in_status(c.s).empty());
  CHECK(list_operations(c.s, id, c.s.now()).lines.at(0).ended == operations::ending::timed_out);
}

} // namespace troupe::console::operation_view_test
