// How long it may take to switch a voter off. For so long one half of the voters waits for the shot of the other one
// (precedence.hpp): an order that a device has taken is carried out whatever becomes of who gave it, so both would die.
//
// Who has seen an `off` notes its time as an attribute of its target, for ever. An operator may set or unset that.
// Without the attribute, an `off` may take the device's whole `timeout`. A measurement counts as at least
// `untried_off`. A shorter time counts if an operator has set it. The slowest of all voters counts: all turns have to
// be of one length.
#pragma once

#include "actors/cluster/attributes/reserved_attributes.hpp"
#include "actors/cluster/state.hpp"
#include "messages/command/command.hpp"

#include <optional>

namespace troupe::fencing {

using cluster::slowest_off_attribute;
inline constexpr duration untried_off = std::chrono::seconds{10};    // at level 12, also without a measurement
inline constexpr duration max_slowest_off = std::chrono::minutes{5}; // limits a measured time

// Not SBD, whose target dies as soon as it reads the message, long before that is proved; and no storage.
bool may_be_slow(const config::fence_device& d);

// What is to be noted of an `off` that took so long; none: nothing that counts, or that is new.
std::optional<command::attributes> note_of_off(const cluster::state& s, const node_name& target, duration took);

// It depends only on the state, never on an agent's metadata, so that both halves compute the same time.
duration slowest_off(const cluster::state& s);

duration turn_length(const cluster::state& s);

// The voters whose `off` was not measured. None if the voters cannot split evenly.
std::vector<node_name> unmeasured_voters(const cluster::state& s);

// A device makes one call at a time: so many a half may need of one device. At least 1.
int offs_in_a_row(const cluster::state& s);

} // namespace troupe::fencing
