// Refuses a configuration that gives the cluster a unit which it cannot own (agents/systemd/unit_survey.hpp). Each
// online node examines the units that are new to it, so a stored configuration stays changeable.
//
// A node that does not answer in time, or whose daemon is older, blocks no change. Its gate and the finding
// `unit-enabled` remain.
#pragma once

#include "actors/cluster/ledger/messages.hpp"
#include "actors/env/env.hpp"
#include "actors/watching/observed.hpp"
#include "agents/systemd/resource_units.hpp"

#include <map>
#include <set>

namespace troupe::console::checks {

inline constexpr duration max_admission_time = std::chrono::seconds{15};

struct admit_units {                                                       // answered with units_admitted
  std::map<node_name, std::set<std::string>> new_units{};                  // empty: there is nothing to ask
  std::set<std::string> covered{};                                         // by the new configuration
  std::map<std::string, agents::systemd::single_filesystem> filesystems{}; // likewise
  duration limit = max_admission_time;
};
struct units_admitted {
  std::string refusal; // empty: none
};

admit_units units_to_admit(const cluster::state& s, const config::cluster& next);

// The actor answers one request, and ends.
caf::actor spawn_unit_admission(caf::local_actor* parent, env::environment* env,
                                const watching::directory_ptr& directory, const std::string& path, caf::actor peers);

} // namespace troupe::console::checks
