// The copy of its data that a node keeps when it gives up a forked log: the same files, with a prefix. Only the copy of
// the latest fork is kept. Files are renamed, so the copy needs almost no free space.
#pragma once

#include "actors/cluster/reports/record_text.hpp"
#include "actors/env/disk.hpp"
#include "messages/command/genesis.hpp"

namespace troupe::node {

inline const std::string fork_prefix{cluster::forked_file_prefix};
inline const std::string fork_marker_file = fork_prefix + "id"; // holds the id of the journal that was given up

// `listing` is the answer to env::list_files. Afterwards the replica starts with an empty journal, also after a crash
// between two renames.
env::disk_request set_data_aside(byte_view listing, const genesis& formed, journal_id journal);

env::disk_request read_fork_marker();
// `answer` is that of read_fork_marker(). Unset: there is no copy.
std::optional<journal_id> parse_fork_marker(const env::disk_answer& answer);

} // namespace troupe::node
