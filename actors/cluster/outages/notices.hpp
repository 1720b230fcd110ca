// When alerts announce an outage, and its end. The kernel decides this, so that a new leader continues where the last
// one stopped. Without an alert that wants them, no notice is made and no timer runs.
#pragma once

#include "actors/cluster/outages/outage_book.hpp"

namespace troupe::cluster::outage_rules {

inline constexpr std::chrono::seconds overdue_after{30};   // without progress, or after a step has failed
inline constexpr std::chrono::seconds shortest_hold{10};   // of the all-clear after a failure
inline constexpr std::chrono::seconds relapse_within{120}; // also the longest hold

// For the records that the command has edited, and those that are due.
std::vector<outages::notice> decide_notices(const state& s, const command::command& c, outage_book& book);

[[nodiscard]] outages::notice notice_of(const state& s, outages::notice_kind kind, const outages::record& o);

[[nodiscard]] std::optional<stamp> next_notice(const state& s);

} // namespace troupe::cluster::outage_rules
