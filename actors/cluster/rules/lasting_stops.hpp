// A configuration change starts nothing that is stopped on request.
//
// A stop request names a resource or a group. If a change takes a stopped resource out of its reach, the resource or
// its new group gets a copy of the request.
#pragma once

#include "actors/cluster/state.hpp"

#include <map>

namespace troupe::cluster::rules {

// The claim that has stopped each resource of the new configuration, or its predecessor. Empty for one that was not
// stopped; a new resource has no entry.
using earlier_stops = std::map<resource_name, std::optional<directive>>;

// These two enclose the replacement of the configuration.
earlier_stops find_stops(const state& s, const command::provenance& from, const command::config_set& change);
void keep_stops(transaction& t, const earlier_stops& stops);

} // namespace troupe::cluster::rules
