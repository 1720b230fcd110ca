// In Pacemaker, a clone has an ID of its own, apart from the resource or group inside it. Only the Pacemaker commands
// use this ID.
#pragma once

#include <string>

namespace troupe::config {

inline std::string default_clone_id(const std::string& name) {
  return name + "-clone";
}

// `configured` is the key `clone-id` of the resource or group `name`.
inline std::string clone_id_of(const std::string& name, const std::string& configured) {
  return configured.empty() ? default_clone_id(name) : configured;
}

} // namespace troupe::config
