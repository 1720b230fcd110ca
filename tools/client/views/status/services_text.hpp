// The resource table of a status: one line for each resource, and groups with their members. Pure.
#pragma once

#include "messages/console/status.hpp"
#include "messages/console/status_rows.hpp"
#include "tools/client/views/view.hpp"

#include <nlohmann/json_fwd.hpp>

#include <algorithm>
#include <string>
#include <vector>

namespace troupe::cli {

std::string services_text(const std::vector<service_row>& rows, bool colours = false);
std::string_view word_of(console::service_state s); // for programs
std::string runs_on(const console::cluster_status& c, const console::service_line& s);
std::string state_text(const console::cluster_status& c, const console::service_line& s);
std::string_view progress_word(config::action action); // "starting"

// The replicas of the resources with `promotable.by-position`, for `troupe status`.

// Resource, node, "yes" if synchronous, and lag; for those of `shown` whose primary is online.
std::vector<std::vector<std::string>> replica_table(const console::cluster_status& c,
                                                    const std::vector<service_row>& shown);
// The table "Replicas". Empty if there is no row.
std::string replicas_text(const console::cluster_status& c, const std::vector<service_row>& shown);

nlohmann::ordered_json replication_json(const console::cluster_status& c);

} // namespace troupe::cli
