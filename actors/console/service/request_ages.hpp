// The age of each operator request. The state has only the log index of its last change, so the history supplies the
// time.
#pragma once

#include "actors/env/caf.hpp"
#include "messages/console/console.hpp"

#include <functional>

namespace troupe::console {

// Passes `status` on to `then`, without ages if the history does not answer.
void add_request_ages(caf::event_based_actor* self, const caf::actor& history, answer status,
                      std::function<void(answer)> then);

} // namespace troupe::console
