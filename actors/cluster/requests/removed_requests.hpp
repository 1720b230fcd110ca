// The stops, bans and maintenance of removed resources and groups. They are kept with the last configuration that had
// their subject, where only `troupe rollback` finds them. A new resource with the same name is not affected.
#pragma once

#include "actors/cluster/state.hpp"

namespace troupe::cluster {

// For the subjects that a rollback to `version` adds again. Expiries are dates.
std::vector<command::directive> requests_for_rollback(const state& s, log_index version);

namespace rules {

void keep_for_rollback(transaction& t, const std::vector<directive_key>& about_to_be_erased);

} // namespace rules
} // namespace troupe::cluster
