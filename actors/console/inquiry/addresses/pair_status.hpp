// Corrects a status by what is known of the addresses of a plain pair (pair_sightings.hpp). Pure.
#pragma once

#include "actors/diagnosis/diagnosis.hpp"

namespace troupe::console {

// For a part of the status, which has no other rows about resources.
void correct_pair_holders(std::vector<holder_line>& holders, const cluster::state& s, const pair_sightings& seen);

// Also the resources, their waits and the findings.
void correct_pair_status(cluster_status& out, const diagnosis::cluster_diagnosis& d);

} // namespace troupe::console
