// Shows what the daemon says a request costs (actors/operations/cost.hpp). The command has no checks of its own.
#pragma once

#include "tools/troupe/daemon_link.hpp"

namespace troupe::cli {

// Prints to standard error those that this process has not printed yet. with_changed() adds them to the JSON result.
void report_warnings(const std::vector<operations::explained_cause>& warnings);
nlohmann::ordered_json reported_warnings();

// If confirmed() would ask, tries the request and reports its warnings. True: there is one.
bool warn_before_confirmation(const talk_options& o, const console::change_request& change);

} // namespace troupe::cli
