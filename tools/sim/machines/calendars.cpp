#include "tools/sim/machines/calendars.hpp"

#include "tools/sim/machines/daemon.hpp"

#include <array>

namespace troupe::sim {

using namespace std::chrono_literals;

namespace {

duration either_way(random_source& random, duration most) {
  auto ms = static_cast<std::uint64_t>(most / 1ms);
  return std::chrono::milliseconds{static_cast<std::int64_t>(random.below(2 * ms + 1)) - static_cast<std::int64_t>(ms)};
}

} // namespace

calendars::calendars(const kernel& k, bool may_be_wrong)
  : random_(k.random_for("calendars")) {
  static constexpr std::array<duration, 4> scales{calendar_skew, 10min, 12h, 24h * 365 * 70};
  bool trouble = random_.below(5) == 0 && may_be_wrong;
  for (std::size_t i = 0; i < k.machine_count(); ++i) {
    auto scale = trouble ? random_.below(scales.size() + 1) : 0;
    if (scale == scales.size())
      all_.push_back({either_way(random_, calendar_skew), true});
    else
      all_.push_back({either_way(random_, scales[scale]), false});
  }
}

void calendars::booted(kernel& k, machine_index m) {
  auto& mine = all_[m.value];
  if (!mine.no_battery) {
    // What a fault has made of it since stays.
    if (!std::exchange(mine.shown, true)) k.hardware(m).calendar_offset += mine.off;
    return;
  }
  auto since_1970 = calendar_start.time_since_epoch() + k.now().time_since_epoch();
  k.hardware(m).calendar_offset = -since_1970;
  duration set_right = 1s * static_cast<std::int64_t>(5 + random_.below(60));
  k.after(set_right, k.boot_of(m), [&k, m, off = mine.off] { k.hardware(m).calendar_offset = off; });
}

} // namespace troupe::sim
