// What `troupe drill` and `troupe device test` share: the jobs, and the report of their results.
#pragma once

#include "tools/troupe/catalog/check_client.hpp"

namespace troupe::cli::catalog {

std::vector<check_job> resource_jobs(const config::cluster& c, const std::set<resource_name>& resources);
// Without names: all devices.
std::vector<check_job> device_jobs(const config::cluster& c, const std::vector<std::string>& names);

// Prints the problems, or with `verbose` every check, and returns the exit status.
int show_checks(const talk_options& o, std::vector<check_report> reports, bool verbose);

} // namespace troupe::cli::catalog
