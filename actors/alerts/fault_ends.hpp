// Which event is the all-clear of which. Pure.
#pragma once

#include "agents/alert/event.hpp"

namespace troupe::alerts {

// `end` says that the earlier event `fault` no longer holds.
[[nodiscard]] bool ends(const agents::alert::event& end, const agents::alert::event& fault);

} // namespace troupe::alerts
