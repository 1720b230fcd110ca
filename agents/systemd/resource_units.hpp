// Which units the resources of a configuration stand for. Pure.
#pragma once

#include "messages/config/config.hpp"

#include <map>
#include <set>

namespace troupe::agents::systemd {

// The units that only the cluster may start on the node, with their resources. Clones, unmanaged resources and those
// that the node never looks for are not among them. An empty name stands for any node.
std::map<std::string, resource_name> exclusive_units(const config::cluster& c, const node_name& node = {});

// The units of all resources, and the mount units for the directories of OCF Filesystem resources.
std::set<std::string> covered_units(const config::cluster& c);

// An OCF Filesystem resource that runs on one node. Its mount unit has no gate, so any other unit could mount it again.
struct single_filesystem {
  resource_name resource;
  std::set<std::string> users; // the units of the resources that must run with it and start after it
};
std::map<std::string, single_filesystem> single_filesystems(const config::cluster& c); // by mount unit

std::string mount_unit_name(std::string_view directory); // as `systemd-escape --path --suffix=mount`

} // namespace troupe::agents::systemd
