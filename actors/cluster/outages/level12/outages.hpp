// The rules of outages at level 12, which a cluster needs until its level is raised. The next release deletes this
// directory, with its callers in ../outages.cpp and ../absences.cpp and the record `quorum_gap`.
#pragma once

#include "actors/cluster/outages/outage_book.hpp"
#include "actors/cluster/outages/scope.hpp"

namespace troupe::cluster::outage_rules::level12 {

// After the effect of an accepted command.
void follow_outages(transaction& t, const command::command& c);
// Converts the records when the level has been raised.
void hand_over(transaction& t);

// A node on which the resource serves: that of `before` if it still does.
[[nodiscard]] std::optional<node_name> serving_node(const state& s, const outages::availability& before);
[[nodiscard]] scope whole_scope_of(const transaction& t, const command::command& c);
[[nodiscard]] std::optional<outages::notice_kind> decide_notice(const state& s, const command::command& c,
                                                                outages::record& o);

} // namespace troupe::cluster::outage_rules::level12
