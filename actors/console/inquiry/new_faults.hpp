// What speaks against a configuration that is to be applied. `troupe apply` has checked its file; the daemon does not
// rely on that, whoever sends it. What is wrong with the one in force as well is no reason: it was taken once, perhaps
// by an older program, and must be changed piece by piece. Pure.
#pragma once

#include "conf/conflicts/conflicts.hpp"

#include <string>

namespace troupe::console {

inline constexpr std::size_t max_faults_told = 5;

// A line each; empty: nothing does. `present`: none at formation.
std::string new_faults(const config::cluster* present, const config::cluster& next,
                       const conf::agent_traits& traits = {});

} // namespace troupe::console
