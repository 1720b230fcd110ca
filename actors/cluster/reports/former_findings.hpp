// Announces the end of warnings that a node had published before it was lost or rebooted.
//
// A node's findings are removed at that moment, but nobody knows yet whether they have ended. They are kept here until
// the node has been back long enough to publish them again. Those that it does not are then sent as cleared.
#pragma once

#include "actors/cluster/state.hpp"

namespace troupe::cluster {

// Before the record is removed.
void remember_findings(transaction& t, const findings_key& key);
// After the effect of an accepted command.
void follow_former_findings(transaction& t, const command::command& c);

[[nodiscard]] std::optional<stamp> next_former_findings(const state& s);

} // namespace troupe::cluster
