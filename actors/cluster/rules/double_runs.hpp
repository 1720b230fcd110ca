// Resources that were found running on one node too many (feature::double_run_records). The extra instance is stopped
// within seconds, but its data may be damaged. So the record stays until a cleanup.
#pragma once

#include "actors/cluster/state.hpp"

namespace troupe::cluster::rules {

// A probe has just added this holder.
void note_double_run(transaction& t, const holder_key& found);

void forget_double_runs(transaction& t, const command::cleanup& c);

} // namespace troupe::cluster::rules
