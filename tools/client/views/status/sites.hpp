// The sites of a cluster, as its status shows them. Pure.
#pragma once

#include "messages/console/sites.hpp"

#include <nlohmann/json.hpp>

namespace troupe::cli {

using console::names_site;

nlohmann::ordered_json sites_json(const console::node_status& s);

} // namespace troupe::cli
