// Applies a change to a configuration that others have changed since its author read it (a three-way merge). Pure.
//
// A change depends on the keys that it writes, on the existence and the agent of their sections, and on all of a
// section that it adds or removes. It conflicts if one of these has changed, or if both changes together are invalid.
#pragma once

#include "messages/config/config.hpp"

#include <string>
#include <vector>

namespace troupe::conf {

struct rebased {
  config::cluster configuration{};      // only valid without conflicts
  std::vector<std::string> conflicts{}; // what has changed, as in "resource.db.params.port"; never a value
};

// `wanted` was made from `basis`.
rebased rebase(const config::cluster& basis, const config::cluster& wanted, const config::cluster& active);

// The keys and sections that differ, named as in rebased::conflicts.
std::vector<std::string> changed_keys(const config::cluster& before, const config::cluster& after);

} // namespace troupe::conf
