// A caller's configuration change that has change_terms.
#pragma once

#include "actors/cluster/ledger/messages.hpp"
#include "actors/console/service/caller.hpp"

namespace troupe::console {

// Submits the change again whenever an independent one has overtaken it, for as long as the caller waits.
void apply_change(caller_actor* self, command::config_set change, change_terms terms);

// Calls use() with the question as it applies to `s`, or answers the caller with the conflict.
void prepare_plan(caller_actor* self, const cluster::state_ptr& s, ask_plan asked, std::function<void(ask_plan)> use);

} // namespace troupe::console
