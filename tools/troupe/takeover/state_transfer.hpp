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

void copy_resource_requests(const session& s);    // to Troupe, once it has the resources
void copy_transient_attributes(const session& s); // to the running Pacemaker
void copy_to_live_cib(const session& s);          // everything, with the fail counts

// The moves, bans and resource maintenance in `cib` that `c` can express, and that have not expired.
std::vector<command::directive> resource_directives(const std::string& cib, const config::cluster& c);
// The stored CIB with all that a handback would copy, and all nodes online. An attribute that Pacemaker refuses is
// missing. Changes nothing.
std::string cib_after_handback(const session& s);

} // namespace troupe::cli::takeover
