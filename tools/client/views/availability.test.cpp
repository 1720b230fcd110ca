#include "tools/client/views/availability.hpp"

#include <doctest/doctest.h>
#include <nlohmann/json.hpp>

namespace troupe::cli::availability_test {

using namespace std::chrono_literals;
using std::chrono::days;

const stamp today{days{20'000}}; // 2024-10-04

console::outage_list report() {
  const outages::day_totals bad_day{today - days{2}, 41s, 1200ms, {}, 9s, 2, 41s};
  return {.report = {{"db", today - days{30}, today, {.unplanned = 1ms, .outages = 1, .longest = 1ms}},
                     {"new", today - days{3}, today, {.stopped = 2h}},
                     {"spare", today, today},
                     {"web", today - days{30}, today, bad_day, {bad_day}}},
          .as_of = today};
}

TEST_CASE("the availability report names what it does not cover, and only no downtime is 100 %") {
  CHECK(availability_text(report(), {}) ==
        "Availability from 2024-09-04 00:00:00Z to 2024-10-04 00:00:00Z\n\n"
        "NAME   AVAILABLE  UNPLANNED  PLANNED  OUTAGES  LONGEST\n"
        "db     99.999%    1ms        0        1        1ms\n"
        "new    100.000%   0          0        0        0        not covered before 2024-10-01 00:00:00Z; "
        "2h 0m stopped on request, not counted\n"
        "spare  -          0          0        0        0        not covered: no record for this period\n"
        "web    99.998%    41s        1.2s     2        41s      may have served for 9.0s of the downtime\n");
}

TEST_CASE("the availability report ends where a node without quorum last heard the log") {
  auto answer = report();
  answer.has_quorum = false;
  answer.as_of += 1h;
  const auto web = availability_json(answer, {.since = today - days{30}})["services"][3];
  CHECK(web["percent"] == 99.998);
  CHECK(web["note"].get<std::string>().starts_with("not covered after 2024-10-04 00:00:00Z (no quorum)"));
  CHECK(web["days"][0]["day"] == "2024-10-02");
  CHECK(availability_json(answer, {})["services"][2]["percent"].is_null());
}

} // namespace troupe::cli::availability_test
