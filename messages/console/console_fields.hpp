// What is said over the control socket, field by field; for console_codec.cpp.
#pragma once

#include "messages/console/console.hpp"
#include "messages/wire_fields.hpp"

namespace troupe::console {

void fields(wire_fields& w, request& x);
void fields(wire_fields& w, answer& x);

} // namespace troupe::console
