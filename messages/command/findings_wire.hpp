// Converts published findings and delayed attributes for the codecs of commands and records.
#pragma once

#include "messages/command/command_wire.hpp"

namespace troupe::findings_wire {

void write(wire::command::FindingsChanged::Builder w, const command::findings_changed& c);
command::findings_changed read(wire::command::FindingsChanged::Reader r);

void write(wire::command::AttributeDelayed::Builder w, const command::attribute_delayed& c);
command::attribute_delayed read(wire::command::AttributeDelayed::Reader r);

} // namespace troupe::findings_wire
