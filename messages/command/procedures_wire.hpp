// The values of procedures.hpp on the wire. Only for codecs.
#pragma once

#include "messages/command/command_wire.hpp"

namespace troupe::procedures_wire {

void write(wire::command::RestartProgress::Builder w, const command::restart_progress& p);
command::restart_progress read(wire::command::RestartProgress::Reader r);
void write(wire::command::RollingProgress::Builder w, const command::rolling_progress& p);
command::rolling_progress read(wire::command::RollingProgress::Reader r);

} // namespace troupe::procedures_wire
