// Monotonic time, for a program that has no event loop.
#pragma once

#include "messages/types/time.hpp"

#include <functional>

namespace troupe::agent_call {

instant monotonic_now();

// Polls until the condition holds or the deadline has passed. Returns whether it holds.
bool wait_until(instant deadline, const std::function<bool()>& condition);

} // namespace troupe::agent_call
