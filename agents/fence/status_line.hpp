// The line "Status: OFF" on standard output is part of the proof that a node is fenced (protocol.hpp).
#pragma once

#include "agents/fence/protocol.hpp"

namespace troupe::agents::fence {

// A line that is only "Status: STATE" or "STATE", in any case. `state` is in lower case.
bool has_status_line(std::string_view output, std::string_view state);

// Removes the options that would redirect, suppress or replace output that Troupe reads. Only `on`, `off` and `reboot`
// keep a log file, which then holds the last real operation.
void drop_output_options(config::parameters& params, action what, const agents::metadata* described);

} // namespace troupe::agents::fence
