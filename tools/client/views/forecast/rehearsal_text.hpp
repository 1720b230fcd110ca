// A rehearsal for people and for programs. Pure.
#pragma once

#include "tools/client/views/forecast/rehearsal.hpp"

#include <nlohmann/json.hpp>

#include <string>
#include <vector>

namespace troupe::cli {

std::string rehearsal_text(const std::vector<loss>& all);
nlohmann::ordered_json rehearsal_json(const std::vector<loss>& all);

// No single loss, of a node, a device or a network, leaves a service down.
bool bears_each_loss(const std::vector<loss>& all);

} // namespace troupe::cli
