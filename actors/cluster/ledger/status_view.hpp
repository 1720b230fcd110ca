// The state as `status` shows it. Pure: what the records say, nothing that only this node knows.
#pragma once

#include "actors/cluster/state.hpp"
#include "messages/console/console.hpp"

namespace troupe::cluster {

// Its times are cluster time, until show_dates makes them what people's clocks show; `now` is cluster time, too.
// `rows` limits the holders, the failures and the directives.
console::cluster_status status_of(const state& s, std::size_t rows = console::max_rows);

// The pieces of status_of(). The first has no holders, failures or directives.
console::cluster_status status_of_nodes(const state& s);
console::member_line member_line_of(const state& s, const member_key& key, const member& m);
console::holder_line holder_line_of(const state& s, const holder_key& key, const holder& h);
console::failure_line failure_line_of(const failure_key& key, const failures& f);
console::directive_line directive_line_of(const directive_key& key, const directive& d);

void show_dates(console::cluster_status& out, const state& s, stamp now);

} // namespace troupe::cluster
