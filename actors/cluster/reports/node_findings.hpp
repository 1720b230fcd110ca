// Reads the findings that nodes have published, in either stored form. Pure.
#pragma once

#include "actors/cluster/state.hpp"
#include "messages/findings/finding.hpp"

namespace troupe::cluster {

// The source that publishes this kind about a node.
[[nodiscard]] command::finding_source source_of(console::finding_kind kind);

[[nodiscard]] std::vector<console::finding> findings_of(const state& s, const node_name& node);

// Leaves only what alerts report: findings above a notice that begin or end. Call it before the command takes effect.
void keep_transitions(const state& s, command::findings_changed& c);

} // namespace troupe::cluster
