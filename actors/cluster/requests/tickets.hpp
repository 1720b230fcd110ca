// What the revocation of a ticket would do now, by the `on-loss` of each resource that needs it.
#pragma once

#include "actors/cluster/state.hpp"

#include <set>

namespace troupe::cluster {

// The subject is a resource or a group. A group needs the tickets of its members, and a member those of its group.
bool needs_ticket(const config::cluster& c, const std::string& subject, const std::string& ticket,
                  std::optional<config::ticket_loss> with_policy = {});

// The tickets that a [[ticket]] or the condition of a location names.
std::set<std::string> configured_tickets(const config::cluster& c);

struct ticket_consequences {
  std::set<std::string> frozen; // resources and groups that are active
  std::set<node_name> fenced;   // nodes whose current boot has an instance
};
ticket_consequences consequences_of_revoking(const state& s, const std::string& ticket);

// A device can power the node off, and another node is online to call it.
bool can_power_off(const state& s, const node_name& node);

} // namespace troupe::cluster
