// The output of failed agents, for `troupe why` and `troupe report`.
#pragma once

#include "messages/console/console.hpp"

#include <nlohmann/json.hpp>

namespace troupe::cli {

std::string agent_output_text(const console::output_line& output);
nlohmann::ordered_json agent_outputs_json(const std::vector<console::output_line>& outputs);

} // namespace troupe::cli
