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
};

// Both leave out what `shared` or `shared-plugs` allows.
void add_resource_claims(std::vector<claim>& out, const config::cluster& c, const agent_traits& traits);
void add_fence_claims(std::vector<claim>& out, const config::cluster& c, const agent_traits& traits);

claim address_claim(const std::string& address, party by, key_path key);

std::set<config::agent_ref> resource_agents_to_ask(const config::cluster& c, const config::cluster* active);
std::set<std::string> fence_agents_to_ask(const config::cluster& c, const config::cluster* active);

} // namespace troupe::conf::claims
