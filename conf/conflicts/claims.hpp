// What each section of a configuration controls, in a form in which equal things are equal text.
#pragma once

#include "conf/conflicts/conflicts.hpp"

namespace troupe::conf::claims {

// Which other claims of the same thing are a conflict.
enum class reach : std::uint8_t {
  cluster, // all
  group,   // those outside its group: members never run on different nodes, not even during a move
  node,    // those of resources that may run on one of its nodes
};

struct claim {
  std::string id;    // compared
  std::string thing; // displayed
  party by;
  key_path key;
  reach within = reach::cluster;
  bool of_bmc = false; // the plug is the whole device
  // Empty: the whole thing. Claims of different parts do not conflict, such as two volumes of a volume group.
  std::string part{};
  bool parts_need_one_node = false; // unless they can be active on different nodes
  // Empty: exclusive. Claims with the same value do not conflict, such as two mounts of one cluster filesystem.
  std::string shared_as{};
  bool may_be_local = false;       // the name can stand for another disk on each node
  bool instances_conflict = false; // the resource is a clone, and must not be one
};

// Both leave out what `shared` or `shared-plugs` allows.
void add_resource_claims(std::vector<claim>& out, const config::cluster& c, const agent_traits& traits);
void add_fence_claims(std::vector<claim>& out, const config::cluster& c, const agent_traits& traits);

claim address_claim(const std::string& address, party by, key_path key);

std::set<config::agent_ref> resource_agents_to_ask(const config::cluster& c, const config::cluster* active);
std::set<std::string> fence_agents_to_ask(const config::cluster& c, const config::cluster* active);

} // namespace troupe::conf::claims
