// Dates and users in sentences and tables. JSON has both in full.
#pragma once

#include "messages/types/time.hpp"

#include <fmt/chrono.h>

#include <string>

namespace troupe {

// "2026-01-31 12:00:00Z"
inline std::string date_text(stamp at) {
  const auto seconds = std::chrono::floor<std::chrono::seconds>(at);
  return fmt::format("{:%Y-%m-%d %H:%M:%S}Z", fmt::gmtime(seconds.time_since_epoch().count()));
}

// The log has a user as "root (0)". The number stays only if the user has no name.
inline std::string user_text(const std::string& user) {
  const auto open = user.rfind(" (");
  const bool has_number = open != std::string::npos && user.ends_with(')') &&
                          user.find_first_not_of("0123456789", open + 2) == user.size() - 1;
  return has_number && !user.starts_with("unknown user") ? user.substr(0, open) : user;
}

} // namespace troupe
