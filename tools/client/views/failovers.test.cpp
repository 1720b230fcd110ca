#include "tools/client/views/failovers.hpp"

#include <doctest/doctest.h>

namespace troupe::failovers_test {

using namespace std::chrono_literals;

TEST_CASE("the last failover in one line") {
  console::failover_summary f{node_name{"n3"}, stamp{7950ms}, stamp{13500ms}, true, 1, 0};
  CHECK(cli::last_failover_text(f).ends_with(", from n3: 1 resource recovered in 5.55s"));
  f.not_recovered = 2;
  CHECK(cli::last_failover_text(f).ends_with(", from n3: 2 resources did not start at once"));
  f.over = false;
  f.resource = resource_name{"db"};
  CHECK(cli::last_failover_text(f).ends_with(", from n3, where db failed is not complete"));
}

} // namespace troupe::failovers_test
