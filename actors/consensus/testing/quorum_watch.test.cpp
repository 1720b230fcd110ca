#include "actors/consensus/quorum_watch.hpp"

#include "actors/consensus/testing/cluster.hpp"

#include <doctest/doctest.h>

namespace troupe::quorum_watch_test {

using namespace consensus_testing;
using namespace std::chrono_literals;

TEST_CASE("an election is no loss of quorum, and a real loss is reported once") {
  consensus_testing::cluster c(3, 1);
  REQUIRE(c.pass_until_leader());
  auto first = c.leader();
  std::string watched = first == "n1" ? "n2" : "n1";
  quorum_watch watch;
  auto changes_within = [&](duration time) {
    std::vector<quorum_change> out;
    for (auto end = c.now + time; c.now < end; c.pass(50ms))
      if (auto change = watch.check(c.core(watched), c.now)) out.push_back(*change);
    return out;
  };
  auto start = changes_within(5s);
  REQUIRE(start.size() == 1);
  CHECK(start[0].quorate);
  CHECK(start[0].at_start);

  c.crash(c.at(first));
  CHECK(changes_within(20s).empty());

  c.isolate(watched);
  auto lost = changes_within(4s); // before the node stops its resources
  REQUIRE(lost.size() == 1);
  CHECK_FALSE(lost[0].quorate);
  CHECK_FALSE(lost[0].at_start);
  CHECK(lost[0].votes == 1);
  CHECK(lost[0].unreachable.size() == 2);
  CHECK(changes_within(20s).empty());

  c.heal();
  auto back = changes_within(20s);
  REQUIRE(back.size() == 1);
  CHECK(back[0].quorate);
  CHECK(back[0].votes == 2);
  CHECK(back[0].outage >= 24s);
}

} // namespace troupe::quorum_watch_test
