// Copies attributes, operator requests and tickets between the two managers.
//
// Hooks keep writing attributes meanwhile: to Pacemaker where it runs, and otherwise to Troupe. A lost write, such as
// HANA's SFAIL, could promote a stale replica. So permanent attributes are merged, not overwritten.
#pragma once

#include "tools/troupe/takeover/session.hpp"

namespace troupe::cli::takeover {

// Pacemaker must be stopped for these two. They come before the probes, which read the attributes.
void copy_to_troupe(session& s);
void copy_to_stored_cibs(session& s); // only permanent attributes

void copy_resource_requests(const session& s); // to Troupe, once it has the resources
void copy_to_live_cib(const session& s);

} // namespace troupe::cli::takeover
