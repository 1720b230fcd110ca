// The directives `restart` and `rolling`, which show the progress of these operations and let an update be resumed.
//
// The kernel derives them from the operation whenever it stores one. They outlive an operation that has failed. One
// that a command has written directly, or that predates operations, has no operation behind it.
#pragma once

#include "actors/cluster/operations/records.hpp"

namespace troupe::cluster {

// nullptr: none is open, or the key is of another kind.
const operations::record* open_operation_behind(const state& s, const directive_key& key);

// Where an update that is older than the operation `id` would continue if it stopped now. Unset: there is none.
std::optional<command::rolling_progress> resume_point_before(const state& s, log_index id);

namespace rules {

// `next` is about to replace the stored record, and still has its claims.
void update_progress_directive(transaction& t, const operations::record& next);

// Also dismisses the results that the directive stands for.
void erase_progress_directive(transaction& t, const directive_key& key);

// Another client continues the rolling update: ends its operation, and dismisses earlier results.
void supersede_update(transaction& t, log_index successor);

} // namespace rules
} // namespace troupe::cluster
