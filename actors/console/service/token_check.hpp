// Whether the API token of a caller is valid, by this node's copy of the state.
#pragma once

#include "actors/console/service/caller.hpp"

#include <functional>

namespace troupe::console {

inline constexpr duration token_check_interval = std::chrono::seconds{1}; // during a watch

using checked_token = std::expected<token_line, failed>;

// The caller must have presented a token.
void with_valid_token(caller_actor* self, const std::function<void(checked_token)>& use);

} // namespace troupe::console
