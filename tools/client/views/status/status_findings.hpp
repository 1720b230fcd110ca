// Everything that a status has to report. Its text, its JSON and its exit status all follow from problems(). Pure.
//
// A fact that is in the lists of the answer becomes a finding in one of the finders (finders.hpp). What only the daemon
// can tell, it adds to the answer with console::add().
#pragma once

#include "tools/client/views/status/problems.hpp"

#include <string>
#include <vector>

namespace troupe::cli {

inline constexpr std::size_t max_problems_of_a_kind = 50;

std::vector<problem> problems(const console::node_status& s);
// The same as one list: each cause is followed by its consequences.
std::vector<console::finding> findings(const console::node_status& s);
bool is_healthy(const console::node_status& s); // there are only notices, so the exit status is 0

std::string why_no_cluster(const console::node_status& s); // for an answer without a cluster
std::vector<std::string> notices(config::fencing_policy p);

} // namespace troupe::cli
