// The steps for one node. Each is recorded before it begins, and can be repeated after an interruption.
#pragma once

#include "tools/troupe/compat/level_9/rolling_record.hpp"
#include "tools/troupe/rolling/output.hpp"
#include "tools/troupe/rolling/remote.hpp"

namespace troupe::cli::rolling {

// Continues with the record's current node and step. `self`: the node on which this program runs.
verdict update_node(const options& o, run_record& record, const node_name& self);

} // namespace troupe::cli::rolling
