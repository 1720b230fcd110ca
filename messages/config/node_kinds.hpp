// What follows from the kinds of a configuration's nodes: who talks to whom, and what can never run where.
//
// A light node runs services and follows the state, but has no vote and writes no log. A guest is a light node whose
// machine is a resource of the same cluster; to fence it is to stop that (actors/cluster/guests.hpp).
#pragma once

#include "messages/config/config.hpp"

#include <optional>
#include <set>
#include <string>

namespace troupe::config {

// Of up to so many nodes all that are not light talk to each other.
inline constexpr std::size_t max_meshed_nodes = 16;

// nullptr: there is none of that name.
const node* find_node(const cluster& c, const node_name& name);
bool is_light(const cluster& c, const node_name& name);
// The resource that this guest runs in; nullptr: it is no guest.
const resource_name* machine_of(const cluster& c, const node_name& name);
// The guest that runs in this resource; nullptr: none does.
const node_name* guest_in(const cluster& c, const resource_name& machine);
// Why the end of its machine would not prove this guest dead, as one sentence; empty: it would, or it is no guest.
std::string unfit_machine(const cluster& c, const node& guest);

// Who watches all others: those who may vote, and of few nodes all that are not light.
std::set<node_name> hubs(const cluster& c);
// With whom this node keeps in touch all the time; it reaches any other one when there is something to say. For a hub
// that is everybody. The others watch only the hubs, so that what a member costs does not grow with the cluster.
std::set<node_name> neighbours(const cluster& c, const node_name& self);

// The names of nodes alone say on which ones it counts.
bool goes_by_names(const location& l);
bool is_always_of(const location& l, const node_name& node);
// The value of `#kind` in a condition, in Pacemaker's words.
const std::string& kind_name(const node& n);
// Whether the location applies to the node at all times, judged only by its configured attributes.
bool applies_as_configured(const location& l, const node& n);
bool needs_run_time_attribute(const location& l, const node& n);
bool assigns(const location& l, const node& n); // it applies as configured, and its score is not negative
// The resources that no location assigns to an opt-in node. Empty for other nodes. Only the configuration decides,
// never the time or an attribute that is set at run time: a probe must precede any change of the answer.
std::set<resource_name> unassigned_on(const cluster& c, const node& n);
// The resources that are neither probed nor started on the node: the unassigned ones, those banned with
// `look = false`, those whose secrets are withheld (trust.hpp), and on a guest the machines of guests.
std::set<resource_name> never_on(const cluster& c, const node_name& name);

} // namespace troupe::config
