// When work is moved off the event loop (actors/threads/offload.hpp). Below these sizes it takes about 10 ms at most.
#pragma once

#include "actors/cluster/changes.hpp"

#include <algorithm>

namespace troupe::cluster {

inline constexpr std::size_t large_section_count = 1'000;
inline constexpr std::size_t large_record_count = 4'000; // a snapshot spends less time on each than a change does
inline constexpr std::size_t large_message = std::size_t{512} << 10; // bytes to decode

// A change is small in the log, but is applied as a whole configuration. A snapshot is taken when the changes since the
// last one add up to this many sections, which take about a second to replay.
inline constexpr std::size_t max_replayed_sections = 60'000;

inline std::size_t section_count(const config::cluster& c) {
  return c.nodes.size() + c.resources.size() + c.groups.size() + c.locations.size() + c.colocations.size() +
         c.orders.size() + c.devices.size() + c.tickets.size();
}

inline bool is_large(const config::cluster& c) {
  return section_count(c) >= large_section_count;
}

inline bool has_large_configuration(const delta& d) {
  return std::ranges::any_of(d.changes, [](const change& c) {
    const auto* row = std::get_if<row_change<configuration_key>>(&c);
    return row != nullptr && row->now && is_large(row->now->value.value);
  });
}

inline bool has_large_snapshot(const state& s) {
  auto records = section_count(s.config().value) + s.all<attribute_key>().size() + s.all<holder_key>().size();
  for (const auto& [key, kept] : s.all<kept_version_key>())
    if (kept.value.what) records += section_count(*kept.value.what);
  return records >= large_record_count || is_large(s.config().value);
}

} // namespace troupe::cluster
