// A configuration without one node and the references to it.
#pragma once

#include "messages/config/config.hpp"

namespace troupe::conf {

struct reduced_cluster {
  config::cluster configuration;
  std::vector<std::string> references; // those that were removed, for people
};

// Conditions stay as they are: `node != n3` means the same without n3, and only its author can simplify it.
reduced_cluster without_node(config::cluster c, const node_name& name);

// `earlier` with the machines of `active`: a node that has joined or was replaced since is kept with its fence devices
// and bans, and one that was removed does not come back. A guest comes and goes with the resource in which it runs.
config::cluster with_nodes_of(config::cluster earlier, const config::cluster& active);

} // namespace troupe::conf
