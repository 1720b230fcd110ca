// Finds two sections that control the same thing: one plug for two nodes, one address or disk in two resources, or a
// virtual IP that belongs to a machine. The kernel tells resources and nodes apart by name, so it cannot see these.
//
// This is not part of validate(), because the verdict depends on the active configuration: a conflict that is already
// stored must not block other changes.
#pragma once

#include "conf/toml/diagnostics.hpp"
#include "messages/config/config.hpp"

namespace troupe::conf {

// From agents' metadata. The common agents are also known without it (resource_claims.cpp, fence_claims.cpp).
struct agent_traits {
  using parameter_set = std::vector<std::string>; // their values together identify one thing
  std::map<config::agent_ref, std::vector<parameter_set>> unique;
  std::set<std::string> bmc_agents; // fence agents that control only the machine at their address
  std::map<config::agent_ref, std::set<std::string>> reloadable{}; // parameters that `reload-agent` applies
  std::map<config::agent_ref, std::string> extends{}; // the agent whose running instances `reload-agent` takes over
};

// One side of a conflict.
struct party {
  // `equipment` is the address or a disk of a fence device.
  enum class kind : std::uint8_t { node_address, equipment, plug, resource };
  kind is{};
  std::string name;        // of the resource as written, or of the node
  device_name device{};    // of a plug or of equipment
  std::string parameter{}; // of a resource: the entry of `shared` that allows the conflict. Of a device: the plug
};

struct conflict {
  party first, second; // `second` is the newer one, and `key` points to it. A clone can be both
  std::string thing;   // "address 10.0.0.10"; never the value of a parameter that may be a password
  key_path key;
  std::string what, fix;
  bool is_new = true; // the active configuration does not have it
};

std::vector<conflict> find_conflicts(const config::cluster& c, const agent_traits& traits = {},
                                     const config::cluster* active = nullptr);

// A new conflict is an error, and a stored one is a warning.
std::vector<finding> findings_of(const std::vector<conflict>& conflicts);

// A plug that would take a second node with it: by mistake, or by intent but at the first fencing level of its node.
std::optional<party> plug_that_hits_two_nodes(const config::cluster& c);

// Sets the key that allows this conflict.
void allow(config::cluster& c, const conflict& found);

// The agents whose metadata could reveal a new conflict. Both lists are usually empty.
struct agent_names {
  std::set<config::agent_ref> resource;
  std::set<std::string> fence;
  [[nodiscard]] bool empty() const { return resource.empty() && fence.empty(); }
};
agent_names agents_to_ask(const config::cluster& c, const config::cluster* active);

// Whether any parameter is known to identify what this agent manages.
bool has_identifying_parameters(const config::agent_ref& agent, const agent_traits& traits);

// The parameter in which this OCF agent takes an IP address. Empty: none is known.
std::string_view address_parameter(const config::agent_ref& agent);

} // namespace troupe::conf
