// The replicas of the resources with `promotable.by-position`, for `troupe status`.
#pragma once

#include "messages/console/status.hpp"
#include "tools/client/views/view.hpp"

#include <nlohmann/json_fwd.hpp>

namespace troupe::cli {

// The table "Replicas", for those of `shown` whose primary is online. Empty if there is no row.
std::string replicas_text(const console::cluster_status& c, const std::vector<service_row>& shown);

nlohmann::ordered_json replication_json(const console::cluster_status& c);

} // namespace troupe::cli
