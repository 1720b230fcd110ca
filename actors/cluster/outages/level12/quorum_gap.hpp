// Times in which the cluster had no quorum. Each new leader logs how long it had none (command::quorum_regained), and
// outages are dated by that. Whether nodes have stopped their resources meanwhile shows only when they join again.
#pragma once

#include "actors/cluster/outages/onset.hpp"

namespace troupe::cluster::outage_rules::level12 {

void note_quorum_gap(transaction& t, const command::quorum_regained& c);
// Before the effect of an accepted command: keeps the last contact that a join reports.
void note_absence(transaction& t, const command::command& c);

// The date on which the node lost contact, if it has rejoined but has not probed all of its instances since.
[[nodiscard]] std::optional<stamp> unprobed_absence(const state& s, const node_name& node);

// A moment before this command.
struct past_moment {
  outages::span age{};
  bool is_estimated = false;
};
// The begin of the time without quorum that includes the moment `age` ago, or that ended at most `slack` before it.
// Gaps with little time in between count as one. Only gaps after the entry `heard` count.
[[nodiscard]] std::optional<past_moment> begin_of_gap(const state& s, outages::span age, outages::span slack = {},
                                                      log_index heard = {});

// The longest gap that has ended in the last `time`.
[[nodiscard]] outages::span lacked_quorum_for(const state& s, outages::span time);

// The entry that ended the first gap in the last `time`.
[[nodiscard]] std::optional<log_index> first_gap_within(const state& s, outages::span time);

// The time since that gap began, or 0.
[[nodiscard]] outages::span since_first_gap(const state& s, outages::span time);

// The latest entry that shows that the node was alive.
[[nodiscard]] log_index last_word_of(const state& s, const node_name& node);
// The same, with its reports about instances. This scans all holders.
[[nodiscard]] log_index last_report_of(const state& s, const node_name& node);

// The dates of a gap after which most voters had to join again, if `node` has neither joined nor reported since.
[[nodiscard]] std::optional<outages::absence> unheard_since_gap(const state& s, const node_name& node);
// It has ended within `boot-grace`, so nodes may still be booting.
[[nodiscard]] bool is_recent(const state& s, const outages::absence& gap);

[[nodiscard]] bool stops_without_quorum(const state& s);

} // namespace troupe::cluster::outage_rules::level12
