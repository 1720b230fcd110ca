// A caller's confirmation that a site is off.
#pragma once

#include "actors/console/service/caller.hpp"

namespace troupe::console {

// Takes one step (health/site_steps.hpp), and answers as described at console::fence::site.
void confirm_site(caller_actor* self, const fence& asked);

} // namespace troupe::console
