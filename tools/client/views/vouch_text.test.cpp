#include "tools/client/views/forecast/danger_text.hpp"

#include <doctest/doctest.h>

namespace troupe::vouch_text_test {

using namespace troupe::console;
using namespace std::chrono_literals;

TEST_CASE("the question says what is vouched for, and what it costs if it is wrong") {
  cluster_status c;
  c.proofs = {{node_name{"n1"}, log_index{4}, false, false, false, {}, "", {resource_name{"db"}, resource_name{"vip"}}, 3}};
  member_line m;
  m.node = node_name{"n1"};
  m.here = presence::lost;
  m.since = stamp{1s};
  m.evidence = "no answer for 2.1s";
  m.boot = log_index{4};
  CHECK(cli::vouch_text(c, m, log_index{4}) == R"(Last known state of n1: unclean since 1970-01-01 00:00:01Z (no answer for 2.1s).
n1 may still be running db, vip and 3 more.
If you confirm, these resources start on other nodes immediately.
If n1 is not really off, they run twice (split brain) and their data can be corrupted.
Confirm only if n1 is powered off, or has rebooted and runs no cluster resources.
No fence device verifies this.
Type the node's name to confirm: )");
  c.proofs.clear();
  CHECK(cli::vouch_text(c, m, log_index{4}).find("\nNo resources are known to run on this node.\n") != std::string::npos);
  c.holders.push_back({.resource = resource_name{"db"}, .node = m.node}); // nobody leads who could find it lost
  CHECK(cli::vouch_text(c, m, log_index{4}).find("\nn1 may still be running db.\n") != std::string::npos);
}

} // namespace troupe::vouch_text_test
