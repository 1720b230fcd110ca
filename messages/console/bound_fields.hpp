// The parts of requests and answers that messages/binding converts (console_parts.capnp, command.capnp).
#pragma once

#include "messages/console/console.hpp"
#include "messages/wire_fields.hpp"

namespace troupe::console {

void fields(wire_fields& w, refusal_cause& x);
void fields(wire_fields& w, review_terms& x);
void fields(wire_fields& w, settle_question& x);
void fields(wire_fields& w, settle_answer& x);
void fields(wire_fields& w, failure_tally& x);
void fields(wire_fields& w, site_confirmation& x);
void fields(wire_fields& w, resource_cause& x);
void fields(wire_fields& w, loss_effects& x);

} // namespace troupe::console

namespace troupe {

void fields(wire_fields& w, command::restart_progress& x);
void fields(wire_fields& w, command::rolling_progress& x);
void fields(wire_fields& w, command::attribute_item& x);
void fields(wire_fields& w, command::restored_state& x);

} // namespace troupe
