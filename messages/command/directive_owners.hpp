// The owners of directives that the cluster issues after a failure. Released versions store and print these names.
#pragma once

#include <string_view>

namespace troupe::command {

inline constexpr const char* on_fail_owner = "on-fail";
inline constexpr const char* on_twice_owner = "on-twice";

constexpr bool is_failure_policy(std::string_view owner) {
  return owner == on_fail_owner || owner == on_twice_owner;
}

} // namespace troupe::command
