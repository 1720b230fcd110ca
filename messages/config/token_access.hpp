// API tokens in [access].
#pragma once

#include "messages/config/config.hpp"

namespace troupe::config {

inline constexpr char api_token_mark = '@'; // "@ci" stands for all API tokens with the name ci

// A false confirmation of fencing can corrupt data, and attributes reach agents that run as root.
constexpr bool is_open_to_tokens(right r) {
  return r != right::fence && r != right::attributes;
}

} // namespace troupe::config
