// Removes resources from a configuration, together with everything that refers to them. Pure.
#pragma once

#include "messages/config/config.hpp"
#include "messages/types/result.hpp"

namespace troupe::conf {

struct cleanup_item {
  std::string section; // "resource", "group", "location", "colocation", "order" or "ticket"
  std::string text;    // for display, after the section
  bool removed = true; // false: it stays, with fewer members or alternatives
};

struct removal {
  config::cluster rest;
  std::vector<cleanup_item> cleanup; // what changed in addition to the named sections
};

// `names` are resources or groups. A group is removed with its members, and with its last member.
result<removal> without_resources(config::cluster c, const std::vector<std::string>& names);

// The resources that cannot run without those in `gone`, but would run after their removal. `stopped` are the resources
// that are meant to be stopped. They keep their own dependents down.
std::set<resource_name> abandoned_dependents(const config::cluster& c, const std::set<resource_name>& gone,
                                             const std::set<resource_name>& stopped);

// The resources that a name stands for: itself, the members of a group, or the instances of a numbered clone.
result<std::vector<resource_name>> resources_named(const config::cluster& c, const std::string& name);

} // namespace troupe::conf
