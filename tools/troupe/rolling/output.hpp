// What `troupe rolling` prints and asks.
#pragma once

#include "tools/troupe/rolling/options.hpp"

#include <nlohmann/json.hpp>

namespace troupe::cli::rolling {

using node_list = std::vector<node_name>;

void announce(const options& o, const std::string& line); // nothing with --json
void announce_plan(const options& o, const node_list& nodes);
bool is_confirmed(const options& o);

nlohmann::ordered_json result_json(const options& o, result_kind kind, const node_list& done,
                                   const node_list& remaining);
// Prints the result, and returns the exit status.
int conclude(const options& o, const verdict& v, const node_list& done, const node_list& remaining);

} // namespace troupe::cli::rolling
