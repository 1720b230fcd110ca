// The order in which Pacemaker comes upon nodes: it keeps all of them in a sorted list, and those of a resource in a
// hash table (GLib's, by their ids).
#pragma once

#include "tools/pacemaker/facts/input.hpp"

#include <vector>

namespace troupe::pacemaker {

// A remote node whose connection is an orphan. Resources have their tables before the status tells of it.
bool is_removed(const input& in, node_id n);

// By name, in which numbers count by their value: n9 is before n10.
std::vector<node_id> in_list_order(const input& in);

// As the table of `r` is walked while no colocation has had it copied. It has the nodes of `listed` that were known
// when `r` was read, so not those of later bundles; these follow. No resource: one that was read last.
std::vector<node_id> in_table_order(const input& in, const std::vector<node_id>& listed, resource_id r = {});

} // namespace troupe::pacemaker
