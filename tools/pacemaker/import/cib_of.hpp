// A configuration of ours as the configuration part of a CIB, beside the status of another: so that the scheduler can
// be asked, under the peer's rules, what it would do with a cluster.toml in a state that a Pacemaker cluster was in.
//
// The order of the lists means something to those rules: it is that of the file (file_order). From the other CIB come
// its status, and what an operator said of the moment: standby, maintenance.
#pragma once

#include "tools/pacemaker/cib/cib.hpp"
#include "conf/toml/tree.hpp"
#include "messages/config/config.hpp"

#include <pugixml.hpp>

#include <map>
#include <string>

namespace troupe::pacemaker::cib {

// Where each named table stands in a cluster.toml: "resource.vip" -> 3.
using file_order = std::map<std::string, std::size_t, std::less<>>;
file_order order_of(const conf::value& root);

// Fills a <configuration> element. Sets, operations and rules get no IDs, and containers are not bundles.
void write_configuration(pugi::xml_node configuration, const config::cluster& c);
// The cluster properties in it.
std::map<std::string, std::string> properties_of(const config::cluster& c);

// Without `status` all nodes are up, and nothing was looked for yet.
contents cib_of(const config::cluster& c, const file_order& order, const contents* status);

} // namespace troupe::pacemaker::cib
