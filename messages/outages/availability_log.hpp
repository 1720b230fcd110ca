// The downtime of one group or single resource over 13 months, and the report that is made of it. Times are dates.
// actors/cluster/outages/availability_logs.hpp has the rules.
#pragma once

#include "messages/outages/periods.hpp"
#include "messages/types/ids.hpp"

#include <string>

namespace troupe::outages {

inline constexpr std::chrono::days kept_days{397};
inline constexpr std::size_t max_exact_spells = 48;     // of one log; older ones are added to their day
inline constexpr std::size_t max_logged_days = 400'000; // of all logs together

enum class spell_kind : std::uint8_t { unplanned, planned, stopped };

struct spell {
  stamp from{}, to{};
  spell_kind kind{};
  bool is_certain = false;
  std::uint64_t outage = 0;
  bool operator==(const spell&) const = default;
};

struct day_totals {
  stamp day{}; // its midnight in UTC
  span unplanned{}, planned{}, stopped{};
  span uncertain{};          // of the downtime
  std::uint32_t outages = 0; // that began on this day
  span longest{};            // of those
  bool operator==(const day_totals&) const = default;
};

struct availability_log {
  std::string subject{};
  stamp covered_from{};
  stamp stopped_since{};          // 0: it is wanted
  std::vector<spell> spells{};    // sorted, and disjoint
  std::vector<day_totals> days{}; // sorted; what is older than the spells; only days on which something happened
  stamp summed_until{};           // the end of the last spell that was added to `days`
  // That spell's outage, with its first day and its length so far.
  std::uint64_t summed_outage = 0;
  stamp summed_day{};
  span summed_length{};
  bool operator==(const availability_log&) const = default;
};

// One line of `troupe history --availability`.
struct availability_line {
  std::string subject{};
  stamp from{}, to{};             // the part of the period that the line covers
  day_totals sum{};               // `day` is unused
  std::vector<day_totals> days{}; // only those on which something happened
  bool operator==(const availability_line&) const = default;

  [[nodiscard]] span counted() const { return to - from - sum.stopped; }
};

} // namespace troupe::outages

namespace troupe::cluster {

struct availability_log_key {
  std::string subject{};
  auto operator<=>(const availability_log_key&) const = default;
};

} // namespace troupe::cluster
