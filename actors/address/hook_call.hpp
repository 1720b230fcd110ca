// The process of a hook, and what its outcome means. Pure.
#pragma once

#include "actors/address/hook_queue.hpp"
#include "agents/environment.hpp"
#include "agents/processes.hpp"
#include "conf/secrets.hpp"

namespace troupe::address {

inline constexpr duration hook_kill_grace = std::chrono::seconds{1}; // after its timeout

[[nodiscard]] agents::command hook_command(const start_hook& run, const resource_name& resource, const std::string& ip,
                                           agents::variable_map variables);

// One line that ends with the end of the output. Unset: the hook has succeeded.
[[nodiscard]] std::optional<std::string> hook_failure_in(const config::hook& hook, const agents::outcome& how,
                                                         const conf::secrets& passwords);

} // namespace troupe::address
