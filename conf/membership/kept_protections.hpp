// What a node keeps of the active configuration when an earlier one comes back, by a rollback or a restore. Pure.
#pragma once

#include "messages/config/config.hpp"

#include <set>

namespace troupe::conf::kept {

bool defines(const config::cluster& c, const std::string& resource_or_group);

// A device was added or changed for the node. One that was only removed does not count.
bool has_newer_device(const config::cluster& saved, const config::cluster& active, const node_name& node);

// `c` says nothing about a newer node, so it cannot allow anything there.
void keep_bans_of(const std::set<node_name>& nodes, config::cluster& c, const config::cluster& active);
// These nodes keep exactly their active devices.
void keep_devices_of(const std::set<node_name>& nodes, config::cluster& c, const config::cluster& active);
void keep_fencing_on(config::cluster& c);

} // namespace troupe::conf::kept
