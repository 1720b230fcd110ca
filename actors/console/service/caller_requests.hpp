// The handlers of requests. Each ends with one reply().
#pragma once

#include "actors/console/service/caller.hpp"

namespace troupe::console::serving {

// order_requests.cpp
void carry_out(caller_actor* self, init& asked);
void carry_out(caller_actor* self, order& asked);
void carry_out(caller_actor* self, const debug_start& asked);
void carry_out(caller_actor* self, const leave& asked);
void carry_out(caller_actor* self, const override_stand_in& asked);
void carry_out(caller_actor* self, const ask_operations& asked);
void carry_out(caller_actor* self, const ask_preview& asked);

// reviewed_requests.cpp
void review_and_submit(caller_actor* self, const command::directive& d, review_terms terms);

// fence_requests.cpp
void carry_out(caller_actor* self, const fence& asked);

// query_requests.cpp
void carry_out(caller_actor* self, const ask_actors&);
void carry_out(caller_actor* self, ask_node& asked);
void carry_out(caller_actor* self, const ask_status& asked);
void carry_out(caller_actor* self, const ask_history& asked);
void carry_out(caller_actor* self, const ask_why& asked);
void carry_out(caller_actor* self, ask_plan& asked);
void carry_out(caller_actor* self, const ask_evacuations&);
void carry_out(caller_actor* self, const ask_backup&);
void carry_out(caller_actor* self, const reseal& asked);
void carry_out(caller_actor* self, const ask_tokens&);
void carry_out(caller_actor* self, const ask_versions&);
void carry_out(caller_actor* self, const ask_config& asked);

// attribute_requests.cpp
void carry_out(caller_actor* self, const ask_attribute& asked);
void carry_out(caller_actor* self, const ask_attributes&);
void carry_out(caller_actor* self, const note_attribute& asked);

} // namespace troupe::console::serving
