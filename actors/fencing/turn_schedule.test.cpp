// Both halves of a cut link retry fencing, and their `off` calls never overlap.
#include "actors/cluster/testing/script.hpp"
#include "actors/fencing/precedence.hpp"
#include "actors/fencing/split_duties.hpp"

#include <doctest/doctest.h>

namespace troupe::turn_schedule_test {

using namespace fencing;
using namespace std::chrono_literals;

constexpr instant cut_at{1h};
constexpr duration off_takes = 8s;

struct outage {
  duration lasts{};
  bool status_works = false;
};

// When one half starts the first `off` that its device accepts. Each call takes `call_takes`.
static instant accepted_off(int turn, bool first_by_name, duration call_takes, outage broken, bool planted) {
  config::fence_device bmc;
  bmc.name = device_name{"bmc"};
  split_duties::round r{1, {{node_name{"peer"}, {}, {bmc}}}, cut_at + 2s, turn, 11s};
  r.first_by_name = first_by_name;
  r.retries_out_of_turn = planted;
  split_duties half;
  auto now = cut_at;
  auto out = half.begin(now, r);
  while (now < cut_at + broken.lasts + 1min) {
    auto order = std::ranges::find_if(out, [](auto& o) { return std::holds_alternative<duties::order>(o); });
    if (order == out.end()) {
      now = half.next_deadline().value();
      out = half.tick(now);
      continue;
    }
    auto called = std::get<duties::order>(*order).what;
    bool works = now >= cut_at + broken.lasts;
    if (called.what == aim::off && works) return now;
    bool reads = called.what == aim::confirm_off && (works || broken.status_works);
    now += call_takes;
    out = half.over(now, bmc.name, {.what = called, .called = true, .note = "failed", .opposite_state = reads});
  }
  FAIL("no off within a minute after the outage");
  return now;
}

static int collisions(bool planted) {
  int count = 0;
  for (auto [a, b] : {std::pair(0, 1), {1, 0}, {0, 3}, {1, 3}, {2, 0}, {2, 1}, {2, 3}})
    for (bool status_works : {false, true})
      for (duration lasts{}; lasts < 100s; lasts += 700ms) {
        auto one = accepted_off(a, true, 300ms, {lasts, status_works}, planted);
        auto other = accepted_off(b, false, 1100ms, {lasts, status_works}, planted);
        if (std::chrono::abs(one - other) < off_takes) ++count;
      }
  return count;
}

TEST_CASE("retries take turns, however long the fence devices are unavailable") {
  CHECK(collisions(false) == 0);
  CHECK(collisions(true) > 0);
}

TEST_CASE("a node that is being fenced loses the first turn") {
  cluster::test::script s;
  s.assemble();
  s.run("db", "n1");
  s.stop("db", "n1");
  s.done("db", "n1", command::act_end::failed, 1);
  const node_name n1{"n1"}, n2{"n2"};
  CHECK(turn_to_shoot(s.s, {n1}, {n2}, false) == 0);
  REQUIRE(s.attempt("n1") == refusal::none);
  CHECK(turn_to_shoot(s.s, {n1}, {n2}, false) == 1);
  CHECK(turn_to_shoot(s.s, {n2}, {n1}, false) == 0);
}

} // namespace troupe::turn_schedule_test
