// A history entry in `history --json` and `why --json`. docs/reference/events.md describes it.
#pragma once

#include "messages/events/event.hpp"

#include <nlohmann/json_fwd.hpp>

namespace troupe::cli {

nlohmann::ordered_json event_json(const console::event& e);

} // namespace troupe::cli
