// The state as `status` shows it. Pure: what the records say, nothing that only this node knows.
#pragma once

#include "actors/cluster/state.hpp"
#include "messages/console/console.hpp"

namespace troupe::cluster {

// Its times are cluster time, until show_dates makes them what people's clocks show; `now` is cluster time, too.
// `rows` limits the holders, the failures and the directives.
console::cluster_status status_of(const state& s, std::size_t rows = console::max_rows);
void show_dates(console::cluster_status& out, const state& s, stamp now);

} // namespace troupe::cluster
