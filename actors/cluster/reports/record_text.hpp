// Records as text for people. Nothing parses it.
#pragma once

#include "messages/command/records.hpp"

namespace troupe::cluster {

inline constexpr std::string_view forked_file_prefix = "forked."; // in the data directory

std::string attempt_detail(const attempt& a);  // why it ended; may be empty
std::string failure_detail(const failures& f); // the cause, in addition to the exit code; may be empty
std::string fork_text(const node_name& stale, journal_id journal);
std::string recovery_text(const recovery_record& r); // "recovered DATE by USER on NODE ..."

} // namespace troupe::cluster
