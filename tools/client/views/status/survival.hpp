// The daemon's survival forecast as one line. Pure.
#pragma once

#include "messages/console/status_rows.hpp"

#include <nlohmann/json.hpp>

#include <string>

namespace troupe::cli {

// Nobody leads, or there is no cluster: empty, for `status` begins with that.
std::string survival_text(const console::node_status& s);
nlohmann::ordered_json survival_json(const console::node_status& s);

// What it costs if a node goes through which the last two voters talk; empty: it is none such.
std::string cost_across_cut(const console::cluster_status& c, const node_name& going);

} // namespace troupe::cli
