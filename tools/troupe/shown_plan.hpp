// How much of its plan a command prints before it changes something. --dry-run and --verbose show all of it.
#pragma once

#include "tools/troupe/daemon_link.hpp"

namespace troupe::cli {

// All changes and actions, without probes and without the problems that the cluster has anyway.
std::string plan_to_confirm(const talk_options& o, const console::plan_answer& plan);
// The same in a few lines, for a change that nobody is asked to confirm.
std::string plan_summary(const talk_options& o, const console::plan_answer& plan);

// For requests that otherwise print no plan. It never fails: the request itself reports why it is refused.
void show_plan_if_verbose(const talk_options& o, const std::vector<console::change_request>& changes);
// For the rest of a command that has shown its plan.
talk_options without_verbose(talk_options o);

} // namespace troupe::cli
