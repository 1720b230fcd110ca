// Looks up the subjects of a history entry that its command does not name.
#pragma once

#include "actors/cluster/state.hpp"
#include "actors/history/describe.hpp"

namespace troupe::cluster {

history::command_context history_context(const state& after, const command::body& what,
                                         const std::vector<record_key>& touched);

} // namespace troupe::cluster
