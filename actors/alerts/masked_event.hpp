// An event as it may leave the cluster.
#pragma once

#include "agents/alert/event.hpp"
#include "conf/secrets.hpp"

namespace troupe::alerts {

// Masks the free texts. The other facts are names and numbers, which programs need as they are.
agents::alert::event masked_event(agents::alert::event e, const conf::secrets& known);

} // namespace troupe::alerts
