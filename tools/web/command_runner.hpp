// Runs `troupe` with the rights of an API token, for a limited time.
#pragma once

#include "messages/types/result.hpp"

#include <atomic>
#include <chrono>
#include <string>
#include <vector>

namespace troupe::web {

inline constexpr std::chrono::seconds longest_command{45};
inline constexpr std::size_t max_command_output = std::size_t{64} << 20;

// Beside this program, or in the `bin` beside its directory.
result<std::string> find_troupe_program();

// Returns the standard output, whatever the exit status. The command is killed when `ending` becomes true.
result<std::string> run_with_token(std::vector<std::string> command, const std::string& token,
                                   std::chrono::seconds limit, const std::atomic<bool>& ending);

} // namespace troupe::web
