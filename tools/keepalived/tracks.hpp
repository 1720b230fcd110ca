// The tracks of a service. Keepalived has a list on each node, and Troupe has one list whose tracks may name nodes.
#pragma once

#include "tools/keepalived/services.hpp"

namespace troupe::keepalived {

// Priorities and weights are multiplied by this, so that a stickiness of 1 breaks a tie and outweighs no priority.
inline constexpr int score_per_priority = 10;

[[nodiscard]] std::vector<config::track> tracks_of(const service& s, notes& found);

[[nodiscard]] bool is_tracked(const settings& node, track_kind kind, const std::string& name);
// Reports the scripts and processes that nothing tracks.
void report_untracked(const settings& node, notes& found);

} // namespace troupe::keepalived
