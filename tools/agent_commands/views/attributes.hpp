// The attributes that Pacemaker would have: those that agents have set, and those that stand for Troupe's
// configuration, requests and fail counts.
#pragma once

#include "tools/agent_commands/session.hpp"

#include <map>

namespace troupe::agent_commands {

using attribute_map = std::map<std::string, std::string>;

// What agents and operators have set, without Troupe's internal attributes. An empty node means the cluster.
attribute_map stored_attributes(session& s, const node_name& node, command::lifetime lasts);
// Cluster properties for an empty node; otherwise standby, maintenance, terminate and the fail counts.
attribute_map derived_attributes(session& s, const node_name& node, command::lifetime lasts);
bool is_derived_attribute(const node_name& node, const std::string& name);
attribute_map all_attributes(session& s, const node_name& node, command::lifetime lasts);

struct failed_operation_view {
  std::string task, interval_ms;
};
// The cluster does not record which monitor failed, so the interval is that of the first one.
failed_operation_view operation_of(const config::cluster& c, const console::failure_line& f);

std::map<std::string, command::ticket_state> tickets_of(session& s);

} // namespace troupe::agent_commands
