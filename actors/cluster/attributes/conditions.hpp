// Conditions of locations, judged by the state: attributes as agents and operators have said them, dates as people's
// clocks show them.
#pragma once

#include "actors/cluster/state.hpp"
#include "messages/config/condition.hpp"

#include <map>
#include <utility>

namespace troupe::cluster {

// Until the next start of the node, else for ever, else as configured; also what a node is by itself: `node`, `#kind`.
const std::string* known_of(const state& s, const node_name& node, const std::string& attribute);

bool holds_on(const state& s, const config::condition& c, const node_name& node);

bool is_granted(const state& s, const std::string& ticket);

// Who misses a ticket to run, or with `true` to be promoted, by the name of the resource or group: which one.
std::map<std::pair<std::string, bool>, std::string> missed_tickets(const state& s);

// A ticket that the resource or its group needs in order to run, and that is not granted. Empty if there is none.
std::string missing_ticket(const state& s, const resource_name& resource);

// The attributes that locations hang on.
std::set<std::string> spoken_of(const std::vector<config::location>& locations);

// The next cluster time at which a date makes one of the configuration's locations count otherwise; nullopt: never.
std::optional<stamp> locations_change_at(const state& s);

} // namespace troupe::cluster
