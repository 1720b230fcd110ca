// The environment of a call of an OCF agent.
#pragma once

#include "messages/types/time.hpp"

#include <cstdlib>
#include <string>

namespace troupe::agent_call {

inline std::string variable(const char* name, const std::string& otherwise = {}) {
  const char* value = std::getenv(name);
  return value != nullptr && *value != '\0' ? value : otherwise;
}

inline duration action_timeout() {
  constexpr duration by_hand = std::chrono::seconds{60};
  const duration given = std::chrono::milliseconds{std::atoll(variable("OCF_RESKEY_CRM_meta_timeout").c_str())};
  return given > duration{} ? given : by_hand;
}

} // namespace troupe::agent_call
