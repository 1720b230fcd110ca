// The health of a status, as its daemon has judged it. Its text, its JSON and its exit status all follow from it. Pure.
#pragma once

#include "messages/console/status_rows.hpp"

#include <string>
#include <vector>

namespace troupe::cli {

using console::problem;

// A status without a report never passes as healthy.
console::health_report health_report_of(const console::node_status& s);

std::vector<problem> problems(const console::node_status& s);
// The same as one list: each cause is followed by its consequences.
std::vector<console::finding> findings(const console::node_status& s);
bool is_healthy(const console::node_status& s); // there are only notices, so the exit status is 0

using console::why_no_cluster;
std::vector<std::string> notices(config::fencing_policy p, bool fails_over_by_lease);

// How a problem and the summary of a cluster read, in `troupe status`, the console and the web page.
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
