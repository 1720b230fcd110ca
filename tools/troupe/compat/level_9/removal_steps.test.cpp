#include "tools/troupe/compat/level_9/removal_steps.hpp"

#include <doctest/doctest.h>

namespace troupe::cli::setup::removal_test {

using console::presence;

// The command runs on n1 and removes n2.
struct scene {
  node_name n2{"n2"};
  console::node_status status{.node = node_name{"n1"}};
  console::cluster_status& c = status.cluster.emplace();

  scene() {
    for (const char* name : {"n1", "n2", "n3"}) {
      c.members.push_back({.node = node_name{name}, .here = presence::joined});
      c.voters.push_back({node_name{name}});
    }
  }
  void standby() { c.directives.push_back({command::directive_kind::standby, "n2"}); }
  [[nodiscard]] result<removal_step> next() const { return next_removal_step(status, n2); }
};

TEST_CASE_FIXTURE(scene, "a node is drained and stopped before it is removed") {
  c.holders.push_back({.node = n2});
  CHECK(next() == removal_step::standby);
  standby();
  CHECK(next() == removal_step::drain);
  c.holders.clear();
  CHECK(next() == removal_step::shut_down);
  c.members[1].here = presence::left;
  CHECK(next() == removal_step::unconfigure);
}

TEST_CASE_FIXTURE(scene, "a vote that quorum needs is transferred first") {
  standby();
  c.voters.pop_back();
  CHECK(next() == removal_step::transfer_vote);
  c.voters = {{n2}};
  CHECK(next() == removal_step::transfer_vote);
}

TEST_CASE_FIXTURE(scene, "an unsafe removal does not begin") {
  SUBCASE("another voter is offline") {
    c.members[2].here = presence::left;
  }
  SUBCASE("not fenced") {
    c.members[1].here = presence::lost;
  }
  SUBCASE("restarting with its resources") {
    c.members[1].here = presence::detached;
  }
  SUBCASE("no quorum") {
    status.unled = duration{1};
  }
  SUBCASE("on the node itself") {
    status.node = n2;
  }
  CHECK(!next());
}

} // namespace troupe::cli::setup::removal_test
