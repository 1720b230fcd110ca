// Bundles as ours: one resource, whose agent (agents/resource.d/troupe/container) starts the container on each node,
// with an address and storage of that node, and calls the agent of the service inside.
#pragma once

#include "messages/config/config.hpp"
#include "tools/pacemaker/cib/cib.hpp"

#include <pugixml.hpp>

#include <string>
#include <vector>

namespace troupe::pacemaker::import_cib {

struct contained {
  config::parameters params;
  bool numbered = false;            // each replica has an address or a folder of its own, or shares its node
  std::vector<std::string> differs; // what is not as it was, each a sentence
};
// `name`: how ours is called. `inner`: the service in it; nullptr: the container is all. `nodes`: those that may run
// it, in the order in which they get addresses. `speaks`: the agent inside gets the cluster's commands, and ours is
// called as it is, not `name`.
contained container_of(const cib::bundle_settings& b, const std::string& name, const cib::resource* inner,
                       const config::parameters& inner_params, const std::vector<node_name>& nodes, bool speaks);
bool calls_the_cluster(cib::text type); // an agent that cannot do without its commands

// The same back, below `resources`.
bool is_container(const config::resource& r);
std::string bundle_name(const config::resource& r);
void add_bundle(pugi::xml_node resources, const config::resource& r);

} // namespace troupe::pacemaker::import_cib
