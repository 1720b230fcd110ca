// Looks up the subjects of a history entry that its command does not name.
#pragma once

#include "actors/cluster/state.hpp"
#include "actors/history/describe.hpp"

namespace troupe::cluster {

// Empty if the comparison fails, because the history must not halt the ledger.
std::vector<conf::change> changes_since(const config::cluster& before, const state& after);

// Of a node that joins with this command. `before` is the state to which it is applied.
history::absence absence_of(const state& before, const command::body& what);

history::command_context history_context(const state& after, const command::body& what,
                                         const std::vector<record_key>& touched);

} // namespace troupe::cluster
