#include "actors/supervisor/placement/pace.hpp"

#include <doctest/doctest.h>

namespace troupe::supervisor::pace_test {

using namespace std::chrono_literals;

// One report arrives every 10 ms.
int runs_for(int reports, std::size_t resources, bool nodes_probe = false) {
  placement_pace paced;
  int runs = 0;
  for (int i = 0; i < reports; ++i) {
    const instant now{1h + i * 10ms};
    if (now < paced.next()) continue;
    paced.ran(now, resources, nodes_probe);
    ++runs;
  }
  return runs;
}

TEST_CASE("pace: the number of placements does not grow with the cluster") {
  CHECK(runs_for(1'000, 1'000) == 57);
  CHECK(runs_for(5'000, 5'000) == 57);
}

TEST_CASE("pace: the pause is longer while nodes probe, and ends with the run after the last probe") {
  CHECK(runs_for(5'000, 5'000, true) == 20);
  placement_pace paced;
  const instant now{1h};
  for (int i = 0; i < 100; ++i) paced.ran(now, 5'000, true);
  paced.ran(now, 5'000);
  CHECK(paced.next() == now + 1s);
}

TEST_CASE("pace: small clusters and short bursts never wait") {
  CHECK(runs_for(1'000, placement_pace::min_resources - 1) == 1'000);
  CHECK(runs_for(placement_pace::max_burst, 20'000) == placement_pace::max_burst);
}

TEST_CASE("pace: urgent runs delay the next one by one pause at most") {
  placement_pace paced;
  const instant now{1h};
  for (int i = 0; i < 100; ++i) paced.ran(now, 5'000);
  CHECK(paced.next() == now + 1s);
}

} // namespace troupe::supervisor::pace_test
