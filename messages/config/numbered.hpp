// Numbered clones: instances that are not alike, as each serves its own share (the field's "globally unique" ones).
//
// Number 2 must not run twice any more than a database, and fails, moves and is looked for by itself. So each instance
// is a resource of its own, "NAME:2", and the kernel knows nothing of numbers. A group that is marked `numbered` holds
// them together under the clone's name, for constraints and for operators. Rejected: an ordinal in every record.
#pragma once

#include "messages/config/config.hpp"

#include <string>

namespace troupe::config {

// The resources and the group that `written` stands for, by its `clone`, which has a `max`; behind those of `to`.
void add_numbered(cluster& to, const resource& written);

// An instance as the clone that was written; any other resource as it is.
resource as_written(resource instance);

// "ip" of "ip:2"; of any other resource its name.
std::string written_name(const resource& r);

} // namespace troupe::config
