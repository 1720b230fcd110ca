// What stands in the log and cannot be read is a bug of ours. It is refused like a command that breaks
// an assertion, on every replica alike: what a level has each program of it can read. Only the index moves; nobody
// knows whose it was, so nobody is answered.
#pragma once

#include "actors/cluster/rules/apply.hpp"

namespace troupe::cluster {

// `at` is the index after s.index(); `why` the reader's word.
applied apply_unreadable(state& s, log_index at, const std::string& why);

} // namespace troupe::cluster
