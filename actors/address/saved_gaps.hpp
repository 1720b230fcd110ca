// The file in the data directory in which a node of a pair keeps the downtime that it cannot report yet. Without it, an
// address that a stand-in has served for a week before its reboot would be recorded as down for that week. Pure.
//
// The first line has the format and the date. Each further line is a gap: `ADDRESS SINCE LENGTH CAUSE`, with
// milliseconds and the number of a gap_cause. The time after that date counts as downtime too.
#pragma once

#include "actors/address/gap_meter.hpp"

#include <map>
#include <string>

namespace troupe::address {

inline constexpr const char* saved_gaps_file = "address-gaps";

using gap_meters = std::map<resource_name, gap_meter>;

[[nodiscard]] std::string write_saved_gaps(const gap_meters& gaps, instant now, stamp date);
// Leaves out what is unreadable, and everything if the clock was set back.
[[nodiscard]] gap_meters read_saved_gaps(const std::string& text, instant now, stamp date);

} // namespace troupe::address
