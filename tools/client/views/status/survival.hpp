// The daemon's failover forecast and its obstacles, as text and as JSON. Pure.
#pragma once

#include "messages/console/forecast.hpp"
#include "messages/console/status_rows.hpp"

#include <nlohmann/json.hpp>

#include <string>

namespace troupe::cli {

// Nobody leads, or there is no cluster: empty, for `status` begins with that.
std::string survival_text(const console::node_status& s);
nlohmann::ordered_json survival_json(const console::node_status& s);

// What it costs if a node goes through which the last two voters talk; empty: it is none such.
std::string cost_across_cut(const console::cluster_status& c, const node_name& going);

// What prevents a failover, as text and as JSON.
struct obstacle_words {
  std::string cause;  // a clause: "n2 is in standby"
  std::string remedy; // a sentence in the imperative
};
obstacle_words words_of(const console::failover_obstacle& o);

// "If n1 fails, db stays down: n2 is in standby. Run `troupe unstandby n2`."
std::string obstacle_text(const console::failover_obstacle& o, const obstacle_words& words);
nlohmann::ordered_json obstacle_json(const std::optional<console::failover_obstacle>& o);

} // namespace troupe::cli
