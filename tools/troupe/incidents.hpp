// Failed actions and fencing that happen while a command waits. The cluster may reach the result despite them.
#pragma once

#include "tools/client/ask.hpp"

#include <nlohmann/json.hpp>

namespace troupe::cli {

struct incident {
  std::string kind; // docs/reference/json.md#waitincidents
  node_name node;
  resource_name resource; // empty: the node was fenced
  std::string text;
};

// Both are only additions to a result, so they return nothing if the daemon does not answer at once.
std::optional<log_index> end_of_history(talk_options o);
// The first incident of each kind, node and resource, oldest first.
std::vector<incident> incidents_after(talk_options o, log_index entry);

nlohmann::ordered_json incidents_json(const std::vector<incident>& incidents);

} // namespace troupe::cli
