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

} // namespace troupe::fencing
