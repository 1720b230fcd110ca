// A dry run takes each request through its real handler. Only the last step differs: the command is applied to a
// copy of the state instead of the log. So a dry run has the refusals of the real request, with no checks of its own.
#pragma once

#include "actors/console/service/caller.hpp"
#include "actors/node/node_main.hpp"

namespace troupe::console::serving {

// Answers a question that has `tried`.
void answer_dry_run(caller_actor* self, ask_plan asked);

// Answers a dry run of `tried`, or of an operation. Its plan loses what the cluster would do without the request.
void reply_with_own_effect(caller_actor* self, answer a, std::vector<change_request> tried = {});

// The command as the ledger would write it at the cluster time `now`.
command::command as_logged(const caller_actor* self, node::operator_command said, const cluster::state& s, stamp now);

// Stands in for the ledger while caller_state::trial is set. Answers the request itself if the ledger would fail.
void apply_to_copy(caller_actor* self, node::operator_command said,
                   std::function<void(const cluster::told_outcome&)> then);

} // namespace troupe::console::serving
