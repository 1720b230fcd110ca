// How a problem and the summary of a cluster read, in `troupe status`, the console and the web page. Pure.
#pragma once

#include "messages/console/status_rows.hpp"

namespace troupe::cli {

using console::problem;

[[nodiscard]] std::string_view urgency_word(console::urgency u);  // for JSON
[[nodiscard]] std::string_view urgency_label(console::urgency u); // "CRITICAL", "WARNING"; empty for lesser ones

// The lines below the cause: its impact, the next step, and the other consequences. `verbose` omits nothing.
[[nodiscard]] std::vector<std::string> detail_lines(const problem& p, bool verbose = false);

[[nodiscard]] console::urgency worst_urgency(const std::vector<problem>& all);
[[nodiscard]] std::string_view health_text(const std::vector<problem>& all); // "OK", "IN PROGRESS", "WARNING", ...

// "Quorum: yes (2 of 3 votes)    Fencing: FAILING". Needs a status with a cluster.
[[nodiscard]] std::string summary_text(const console::node_status& s, console::fencing_state fencing);

} // namespace troupe::cli
