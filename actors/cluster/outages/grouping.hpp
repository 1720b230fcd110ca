// Which outage a resource joins when it stops serving: one cause, one outage.
#pragma once

#include "actors/cluster/outages/onset.hpp"
#include "actors/cluster/outages/outage_book.hpp"

namespace troupe::cluster::outage_rules {

// An existing outage with the same cause, or else a new one.
outages::record& outage_for(const state& s, outage_book& book, const outages::availability& a, const onset& first);

// An address lease often expires just before its node is declared lost, or is found to have rebooted. Returns the
// outage of that expiry, or null.
[[nodiscard]] const outages::record* expiry_before_loss(const state& s, const outage_book& book, const node_name& lost);

} // namespace troupe::cluster::outage_rules
