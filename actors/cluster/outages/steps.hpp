// The steps between the begin and the end of an outage.
#pragma once

#include "actors/cluster/outages/onset.hpp"
#include "actors/cluster/outages/outage_book.hpp"

namespace troupe::cluster::outage_rules {

// What `first` did to its node or resource. Adds nothing twice.
void add_onset_steps(const state& s, outages::record& o, const onset& first, stamp now);

// Begins or ends the step of the action on this instance. Only listed resources have steps.
void follow_action(const state& s, const command::command& c, outage_book& book, std::uint64_t id,
                   const holder_key& key);

// Ends the fencing steps that this command decides.
void follow_fencing(const state& s, const command::command& c, outage_book& book);

// The expiry of its lease has freed an address on this node.
void follow_lease(const state& s, outage_book& book, std::uint64_t id, const node_name& node);

// A resource that is back may have moved again since. `except` is up to date.
void update_places(const state& s, outages::record& o, const resource_name& except = {});

// What is still in progress at the end of an outage, such as the fencing after a lease has expired, is no part of it.
void drop_open_steps(outages::record& o);

} // namespace troupe::cluster::outage_rules
