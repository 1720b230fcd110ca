// History entries on the control socket.
#pragma once

#include "messages/events/event.hpp"
#include "messages/wire_fields.hpp"

namespace troupe::console {

void fields(wire_fields& w, event_data& x);

// The typed part of an entry.
void typed_fields(wire_fields& w, event& x);

// Call after reading a list, in any order. Links the results whose stored line does not name their action, and renders
// them again.
void complete_received(std::vector<event>& events);

} // namespace troupe::console
