// A failover in one line. Pure.
#pragma once

#include "messages/console/status.hpp"

namespace troupe::cli {

std::string last_failover_text(const console::node_status& s);      // empty: none is known
std::string last_failover_text(const console::failover_summary& f); // "Last failover: DATE, from n3: ..."

} // namespace troupe::cli
