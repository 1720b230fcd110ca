// What makes the cluster weaker than it is configured although everything that is wanted runs: a node that gets nothing
// to do, a service that is kept from a node, a service that the next loss would stop, a fence device that cannot be
// used. Each with its way out. Pure.
//
// Whether one more loss stops something is place()'s word, asked of the state as it would be then. What it would stop
// as well if all nodes were here and nothing had failed is as configured, and no finding; an operator's directives
// count as configured.
#pragma once

#include "actors/cluster/device_reach.hpp"
#include "messages/console/console.hpp"

namespace troupe::console {

// What a node alone can see and everybody is to know it notes as attributes of its own that begin so, each a sentence;
// but see cluster::fence_trouble_attribute.
inline constexpr std::string_view trouble_attribute = "trouble/";
using cluster::fence_trouble_attribute;
// The rest of these names is a node's: the leader, or a voter that follows it. The second counts when both ends say so,
// for the other one may only have come back a moment ago.
inline constexpr std::string_view leader_link_attribute = "trouble/link/leader/";
inline constexpr std::string_view fellow_link_attribute = "trouble/link/fellow/";

// "fence device power cannot be used from n1: no route"
std::string fence_trouble_text(const std::string& device, const node_name& from, const std::string& why);

// The work of one answer: nodes x resources, times the losses that are supposed. Beyond it only so many losses are.
inline constexpr std::size_t max_supposed = 25'000'000;

// Appends to the findings. `now`: as for add_services().
void add_weaknesses(cluster_status& out, const cluster::state& s, stamp now);

} // namespace troupe::console
