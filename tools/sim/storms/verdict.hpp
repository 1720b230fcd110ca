// What many storms say of a configuration, for people and as JSON. Pure.
#pragma once

#include "tools/sim/storms/outcome.hpp"

#include <string>

namespace troupe::storms {

// No service ran twice, and each came back.
bool weathered(const std::vector<storm_outcome>& all);

std::string verdict_text(const std::vector<storm_outcome>& all);
std::string verdict_json(const std::vector<storm_outcome>& all);

} // namespace troupe::storms
