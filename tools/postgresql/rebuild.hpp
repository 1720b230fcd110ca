// Makes a replica of a copy that cannot follow the primary: by pg_rewind, or by a new copy. That runs in the
// background, because no action may take so long. It deletes nothing that may be the only copy of a confirmed commit.
#pragma once

#include "tools/postgresql/instance.hpp"

namespace troupe::postgresql {

// The connection of a replica to the recorded primary.
[[nodiscard]] std::string source_of(const instance& self);
// `timeline`: that of the local copy's newest history file.
[[nodiscard]] primary_copy describe_primary(const instance& self, std::uint32_t timeline);

// `end`: of the local WAL. From now on, only the rebuild saves the memory.
void begin_rebuild(instance& self, const repair& fix, lsn end);
[[nodiscard]] bool is_rebuilding(const settings& set);
void cancel_rebuild(instance& self);

// Throws if a server runs in the data directory.
void require_no_other_server(const settings& set);

} // namespace troupe::postgresql
