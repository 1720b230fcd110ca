// Both halves of a cut link retry fencing, and their `off` calls never overlap.
#include "actors/cluster/testing/script.hpp"
#include "actors/fencing/last_contact.hpp"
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

struct restart {
  duration after{}; // the cut; 0: never
  bool remembers = false;
};

// When one half starts the first `off` that its device accepts. Each call takes `call_takes`.
static instant accepted_off(int turn, bool first_by_name, duration call_takes, outage broken, bool planted,
                            restart daemon = {}) {
  config::fence_device bmc;
  bmc.name = device_name{"bmc"};
  split_duties::round r{1, {{node_name{"peer"}, {}, {bmc}}}, cut_at + 2s, turn, 11s};
  r.first_by_name = first_by_name;
  r.retries_out_of_turn = planted;
  auto now = cut_at + daemon.after;
  if (daemon.after == duration{} || daemon.remembers) r.turns_from = r.shoot_from;
  r.shoot_from = std::max(r.shoot_from, now + 1s);
  r.starts_late = daemon.remembers;
  split_duties half;
  auto out = half.begin(now, r);
  while (now < cut_at + broken.lasts + 3min) {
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
  FAIL("no off within three minutes after the outage");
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

TEST_CASE("retries take turns after a daemon has restarted") {
  for (bool remembers : {true, false})
    for (bool both : {false, true})
      for (bool first : {true, false})
        for (duration after = 3s; after < 30s; after += 1700ms)
          for (duration lasts = 40s; lasts < 70s; lasts += 1300ms) {
            const outage broken{lasts, remembers}; // without the file, only a failed reading reveals the outage
            auto one = accepted_off(first ? 2 : 3, first, 300ms, broken, false, {after, remembers});
            auto other = both ? accepted_off(first ? 3 : 2, !first, 1100ms, broken, false, {33s - after, remembers})
                              : accepted_off(1, !first, 1100ms, broken, false);
            REQUIRE(std::chrono::abs(one - other) >= off_takes);
          }
}

TEST_CASE("the last contact is valid for one boot and one outage") {
  boot_id boot{}, next_boot{};
  next_boot.bytes[0] = std::byte{1};
  const slot_number chosen{7};
  auto file = encode_last_contact({boot, chosen, cut_at});
  CHECK(last_contact_in(file, boot, chosen, cut_at + 1min) == cut_at);
  CHECK_FALSE(last_contact_in(file, next_boot, chosen, cut_at + 1min));
  CHECK_FALSE(last_contact_in(file, boot, chosen.next(), cut_at + 1min));
  CHECK_FALSE(last_contact_in(file, boot, chosen, cut_at - 1min));
  file.pop_back();
  CHECK_FALSE(last_contact_in(file, boot, chosen, cut_at + 1min));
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
