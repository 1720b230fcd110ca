// Both nodes of a pair after a cut link, for all durations of their readings, syncs and `off`: exactly one stays on.
#include "actors/cluster/testing/storage_script.hpp"
#include "actors/fencing/slowest_off.hpp"
#include "actors/fencing/split_duties.hpp"

#include <doctest/doctest.h>

namespace troupe::all_turns_test {

using namespace fencing;
using namespace std::chrono_literals;

constexpr duration device_timeout = 12s;
constexpr instant last_contact{1h};

static config::cluster pair() {
  auto c = cluster::test::three_nodes();
  c.nodes[2].light = true;
  c.nodes[0].voter = c.nodes[1].voter = true;
  c.devices = {cluster::test::power_switch()};
  c.devices[0].timeout = device_timeout;
  return c;
}

struct half {
  int turn = 0;
  bool first_by_name = true;
  duration skew{};          // of its count
  duration first_reading{}; // these two are how long the device needs
  duration later_readings{};
  duration sync{};
};

// When the half sends its `off`, if nobody powers it off before.
static instant first_off(const half& h, const config::fence_device& device, duration turn) {
  split_duties core;
  instant now = last_contact + h.skew + 1s;
  split_duties::round r{.number = 1, .targets = {{node_name{"n2"}, {}, {device}}}, .shoot_from = now + 1s};
  r.turn = h.turn;
  r.turn_lasts = turn;
  r.turns_from = r.shoot_from;
  r.first_by_name = h.first_by_name;
  r.is_measured = false;
  r.needs_sync = true;
  auto outputs = core.begin(now, r);
  for (auto reading = h.first_reading; now < last_contact + 10 * turn;) {
    const auto is_order = [](const auto& each) { return std::holds_alternative<duties::order>(each); };
    const auto found = std::ranges::find_if(outputs, is_order);
    const auto is_sync = [](const auto& each) { return std::holds_alternative<split_duties::sync_journal>(each); };
    if (std::erase_if(outputs, is_sync) > 0) {
      outputs.append_range(core.synced(now += h.sync));
      continue;
    }
    if (found == outputs.end()) {
      now = std::max(now, core.next_deadline().value());
      outputs = core.tick(now);
      continue;
    }
    const auto ordered = std::get<duties::order>(*found).what;
    if (ordered.what == aim::off) return now;
    now += reading;
    outputs = core.over(now, device.name, {.what = ordered, .opposite_state = true, .usual_reading = reading});
    reading = h.later_readings;
  }
  FAIL("the half never fences");
  return {};
}

static std::set<instant> all_first_offs(int turn, bool first_by_name, duration skew) {
  static const cluster::test::script formed(pair());
  std::set<instant> out;
  for (duration first{}; first <= device_timeout; first += 250ms)
    for (duration later{}; later <= device_timeout; later += 1s)
      for (const duration sync : {10ms, 2000ms, 5000ms})
        out.insert(first_off({turn, first_by_name, skew, first, later, sync}, formed.s.config().value.devices.at(0),
                             turn_length(formed.s)));
  return out;
}

// An `off` lands at most `device_timeout` after it was sent. Its target must not have sent its own by then.
TEST_CASE("the nodes of an untested pair never power each other off") {
  const duration most_skew = pair().tolerate / 2 - 1ms;
  for (const auto& [ours, theirs] : {std::pair{0, 1}, {1, 0}, {0, 3}, {1, 3}, {2, 0}, {2, 1}, {2, 3}})
    for (const auto skew : {-most_skew, duration{}, most_skew}) {
      const auto situation = std::to_string(ours) + " " + std::to_string(theirs) + " " + std::to_string(skew.count());
      CAPTURE(situation);
      auto closest = duration::max();
      const auto others = all_first_offs(theirs, false, skew);
      for (const auto a : all_first_offs(ours, true, {}))
        for (const auto b : others) closest = std::min(closest, std::chrono::abs(a - b));
      CHECK(closest.count() > device_timeout.count());
    }
}

} // namespace troupe::all_turns_test
