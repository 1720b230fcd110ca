// The part of the fencing actor that tells a booting sole voter which of its peers are off.
#pragma once

#include "actors/consensus/forks/fork_messages.hpp"
#include "actors/fencing/fencing.hpp"

namespace troupe::fencing {

void on_read_power(fencing_actor* self, const consensus::read_power& request);
void on_power_reading(fencing_actor* self, const device_said& answer);
// An operator confirms that a node is off. False: this node is not waiting for it.
bool confirm_awaited_peer(fencing_actor* self, const vouched_for& confirmation);

} // namespace troupe::fencing
