// When alerts announce an outage, and its end. The kernel decides this, so that a new leader continues where the last
// one stopped. Without an alert that wants them, no notice is made and no timer runs.
#pragma once

#include "actors/cluster/outages/outage_book.hpp"

namespace troupe::cluster::outage_rules {

inline constexpr std::chrono::seconds overdue_after{30};   // without progress, or after a step has failed
inline constexpr std::chrono::seconds shortest_hold{10};   // of the all-clear after a failure
inline constexpr std::chrono::seconds relapse_within{120}; // also the longest hold

inline constexpr std::chrono::seconds brief{1}; // an outage that is no longer sends one warning

using notice_rule = std::optional<outages::notice_kind> (*)(const state&, const command::command&, outages::record&);
[[nodiscard]] std::optional<outages::notice_kind> decide_notice(const state& s, const command::command& c,
                                                                outages::record& o);
// Applies the rule to the records that the command has edited, and to those that are due, and writes them.
void commit_with_notices(transaction& t, const command::command& c, outage_book& book, notice_rule decide);

// The parts of the rule.
outages::notice_kind announce(const state& s, const command::command& c, outages::record& o);
void restart_timer(const state& s, outages::record& o);
[[nodiscard]] std::optional<outages::notice_kind> overdue_or_ended(const state& s, outages::record& o);
// The voter of a pair has returned, and its peer may be about to report that it has long served the addresses.
[[nodiscard]] bool awaits_stand_in(const state& s, const outages::record& o);

[[nodiscard]] std::optional<stamp> next_notice(const state& s);

} // namespace troupe::cluster::outage_rules
