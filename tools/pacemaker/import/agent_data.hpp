// Tells the data that agents and operators keep in a CIB from Pacemaker's own options and bookkeeping.
#pragma once

#include <string_view>

namespace troupe::pacemaker::import_cib {

// A cluster property that Pacemaker or its management tools interpret.
bool is_cluster_option(std::string_view name);

// A node attribute that Pacemaker interprets or maintains, such as `standby` or a fail count.
bool is_internal_attribute(std::string_view name);

} // namespace troupe::pacemaker::import_cib
