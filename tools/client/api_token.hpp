// If this variable is set, even to nothing, a command acts with the rights of that API token instead of its user's.
// `troupe-web --api` sets it for the commands that it runs, because every user can read a command line.
#pragma once

#include <cstdlib>
#include <optional>
#include <string>

namespace troupe::cli {

inline constexpr const char* api_token_variable = "TROUPE_API_TOKEN";

inline std::optional<std::string> api_token_of_environment() {
  const char* text = std::getenv(api_token_variable);
  return text == nullptr ? std::nullopt : std::optional<std::string>(text);
}

} // namespace troupe::cli
