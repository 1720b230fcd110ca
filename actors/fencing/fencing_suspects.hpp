// The part of the fencing actor that reads the power of suspected nodes (suspect_readings.hpp).
#pragma once

#include "actors/detector/swim.hpp"
#include "actors/fencing/fencing.hpp"

#include <functional>

namespace troupe::fencing {

void follow_opinion(fencing_actor* self, const detector::opinion& o);
void read_suspects(fencing_actor* self);

// Passes on a loss that rests on a reading, unless the node answers the heartbeats: a suspicion may be one broken link.
// Without a leader the loss is kept in `held_losses`, so that the silence that it states includes the election.
void if_still_silent(fencing_actor* self, command::command loss, std::function<void(command::command)> then);

// A host refuses each connection to a daemon that is down. These hosts have not done so for some time. They are not
// fenced for that, because the node is in maintenance and may be rebooting or switched off on purpose.
std::vector<node_name> silent_hosts(fencing_actor* self);

} // namespace troupe::fencing
