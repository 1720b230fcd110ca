// No record outlives the resource, group, node, site or ticket that it belongs to. Otherwise a new object would inherit
// the records of a removed one with the same name.
//
// A removed resource exists until its last instance is gone. Until then it keeps its maintenance, failures and
// promotion scores, but not the requests that say where and whether it should run.
#pragma once

#include "actors/cluster/state.hpp"

#include <set>

namespace troupe::cluster::rules {

// What a configuration change removes, as far as the new configuration cannot tell.
struct removals {
  std::set<resource_name> resources;
  std::set<std::string> tickets;
  std::map<resource_name, std::string> former_groups;
};

// These two enclose the replacement of the configuration.
removals prepare_removals(transaction& t, const config::cluster& next);
void finish_removals(transaction& t, const removals& removed);

// After every command: the records of removed resources whose last instance it has freed.
void forget_stopped_orphans(transaction& t);

// The promotion scores that agents have set describe the data of the machine that another one has replaced.
void forget_scores_of_machine(transaction& t, const node_name& node);

} // namespace troupe::cluster::rules
