// How the kernel keeps the record of a synchronous set. See docs/internals/safety-replication.md.
#pragma once

#include "actors/cluster/state.hpp"

namespace troupe::cluster::rules {

// After a change of the configuration: each resource with `promotable.by-position` has a record, and no other one.
void configure_sync_sets(transaction& t);
// After each command: the records follow the instances and their roles.
void follow_sync_sets(transaction& t);

void apply_replication_report(transaction& t, const node_name& node, const replication::report& report);

// The node becomes the last primary and the only member.
void make_only_member(transaction& t, const resource_name& resource, const node_name& node);
// The records may be out of date, because the state is from a backup or from a recovered node.
void invalidate_sync_sets(transaction& t);
// The node was removed, or is another machine now, so its copies of the data are gone.
void forget_copies_on(transaction& t, const node_name& node);

} // namespace troupe::cluster::rules
