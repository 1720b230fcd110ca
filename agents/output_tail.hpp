// The end of an agent's output, which usually has the cause of a failure.
#pragma once

#include "agents/processes.hpp"

namespace troupe::agents {

inline constexpr std::size_t max_tail_lines = 12;
inline constexpr std::size_t max_tail_bytes = 1024;

// Standard output, then standard error, as valid UTF-8 lines without terminal controls. Values after names such as
// `password=` are masked. The values of secrets were already masked by secret_processes.
std::string output_tail(const exited& ended);

} // namespace troupe::agents
