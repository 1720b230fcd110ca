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

} // namespace troupe::cli
