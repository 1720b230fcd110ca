#include "tools/client/views/forecast/danger_text.hpp"

#include <doctest/doctest.h>

namespace troupe::cli::leave_test {

TEST_CASE("leave does not count on a voter that is being fenced") {
  for (int size : {2, 3, 5}) {
    CAPTURE(size);
    console::node_status status{.node = node_name{"n1"}};
    status.replica.leader = status.node;
    auto& c = status.cluster.emplace();
    for (int i = 1; i <= size; ++i) {
      const node_name name{"n" + std::to_string(i)};
      c.members.push_back({.node = name, .here = console::presence::joined});
      c.voters.push_back({name});
      if (i > 1) status.links.push_back({name, true, true});
    }
    CHECK(why_not_leave(status).empty());
    c.attempts.push_back({.target = node_name{"n2"}});
    CHECK(why_not_leave(status).empty() == (size == 5));
  }
}

} // namespace troupe::cli::leave_test
