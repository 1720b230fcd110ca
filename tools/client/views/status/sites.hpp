// The sites of a cluster, as its status shows them. Pure.
#pragma once

#include "actors/console/health/sites.hpp"

#include <nlohmann/json.hpp>

namespace troupe::cli {

// Where a command takes a node or a site, a node of that name comes first.
bool names_site(const console::cluster_status& c, const std::string& name);

nlohmann::ordered_json sites_json(const console::node_status& s);

} // namespace troupe::cli
