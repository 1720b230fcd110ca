// Returns free heap memory to the system after large jobs, such as a new configuration or a plan.
//
// The allocator cannot release locked pages (precedence.hpp), so the memory is unlocked for that moment. Rejected: one
// arena for all threads, which frees less, and makes the event loop wait for workers.
#pragma once

#include <thread>

namespace troupe::daemon {

// The thread holds the allocator's locks, so start it with the priority of the event loop. `is_locked`: all memory is
// locked, and this process may lock it again.
[[nodiscard]] std::jthread release_free_memory(bool is_locked);

} // namespace troupe::daemon
