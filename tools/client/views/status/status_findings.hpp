// What an operator should know of, out of a status: one list, from which the end of the text, JSON's "pending" and
// "notices" and the exit status follow. Pure.
#pragma once

#include "messages/console/console.hpp"

#include <string>
#include <vector>

namespace troupe::cli {

std::string why_no_cluster(const console::node_status& s); // of one whose answer has no cluster in it
// All that an operator should know of, the worst first: the one list from which the end of the text, "pending" and
// "notices" in JSON and the exit status follow. To add a line: a fact that is in the answer becomes a finding in
// status_findings.cpp or services_text.cpp; one that only the daemon can tell it puts into `findings` of its answer
// itself (console::add), and nothing is to be done here.
std::vector<console::finding> findings(const console::node_status& s);
// What waits, is wrong or is weaker than configured, a sentence each; empty: the exit status is 0.
std::vector<std::string> concerns(const console::node_status& s);
// Remarks, and prices that are paid on purpose, stated every time; they do not change the exit status.
std::vector<std::string> notices(config::fencing_policy p);
std::vector<std::string> notices(const console::node_status& s);

// For the text, which tells the same things.
namespace status_detail {
std::string roughly(duration d);                  // "3h", "45min"
bool is_everyday(const console::refused_line& r); // at the door, and no news
} // namespace status_detail

} // namespace troupe::cli
