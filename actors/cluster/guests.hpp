// Guests: nodes that are virtual machines which the same cluster runs. Readings of the state, for the kernel, the
// planner and `status` alike.
//
// To fence a guest is to stop its machine. It is proved dead when that is nowhere and the guest is silent as well, and
// its machine is not started again before. Neither of the two is enough: an agent that is given a wrong name says
// "stopped" of a machine that runs, and a guest that talks to us is then the only sign of it.
#pragma once

#include "actors/cluster/state.hpp"
#include "messages/config/node_kinds.hpp"

namespace troupe::cluster {

// The level of a fence attempt that calls no device: while it is open, its target's machine is to be stopped.
inline constexpr std::uint32_t by_its_machine = 0;

bool is_guest(const state& s, const node_name& node);
// It is a guest, and its machine may be active nowhere.
bool machine_is_off(const state& s, const node_name& node);
// So it is, and the guest is not heard: a proof of its death is good.
bool machine_proves_death(const state& s, const node_name& node);
// Nothing of its last boot is left, so that starting its machine does not start it a second time.
bool may_boot(const state& s, const node_name& guest);
bool machine_is_to_be_shot(const state& s, const node_name& guest);
// It is a guest whose machine is not well where it is to stay, nor can move while it runs: it is no place for services.
bool is_to_be_emptied(const state& s, const config::node& n);

} // namespace troupe::cluster
