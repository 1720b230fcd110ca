// Whether a caller may have what he asks for. What each question needs is in rights.hpp; here the answer is found: at
// once for root and the daemon's own user, else by the configuration in force and the doorkeeper.
#pragma once

#include "actors/console/service/caller.hpp"

#include <functional>

namespace troupe::console {

// Calls `then` with nothing, or with the refusal. A missing right is reported to the console, for the log and the
// history. An API token replaces the caller's credentials.
void with_permission(caller_actor* self, const request& asked, std::function<void(std::optional<failed>)> then);

// None if this node is in no cluster.
void with_configurations(caller_actor* self, const std::function<void(cluster::configurations_are)>& use);

// Whether the API token of a caller is valid, by this node's copy of the state.
inline constexpr duration token_check_interval = std::chrono::seconds{1}; // during a watch

using checked_token = std::expected<token_line, failed>;

// The caller must have presented a token.
void with_valid_token(caller_actor* self, const std::function<void(checked_token)>& use);

} // namespace troupe::console
