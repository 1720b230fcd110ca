// A failover in one line. Pure.
#pragma once

#include "messages/console/compat/level_11/guessed_failovers.hpp"

namespace troupe::cli {

using console::failover, console::failover_step, console::failovers_of, console::fencing_step;

std::string failover_text(const failover& f);                       // "Failover from n3: 2 resources recovered in 5.2s"
std::string last_failover_text(const console::node_status& s);      // empty: none is known
std::string last_failover_text(const console::failover_summary& f); // "Last failover: DATE, from n3: ..."

} // namespace troupe::cli
