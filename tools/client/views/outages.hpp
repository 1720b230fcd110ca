// Outages for `troupe history --outages`, `status` and the web page. Pure.
#pragma once

#include "messages/console/status.hpp"
#include "messages/outages/outage.hpp"

#include <nlohmann/json_fwd.hpp>

namespace troupe::cli {

std::string outages_text(const std::vector<outages::account>& all); // one line each
std::string outage_steps_text(const outages::account& a);           // indented lines
std::string outage_text(const outages::account& a);                 // "db, vip down 41s: n1 ..."
nlohmann::ordered_json outage_json(const outages::account& a);

// A failover in one line.
std::string last_failover_text(const console::node_status& s); // empty: none is known

} // namespace troupe::cli
