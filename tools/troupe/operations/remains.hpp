// What a rolling update or a restart leaves in the cluster when it stops halfway.
#pragma once

#include "tools/client/ask.hpp"

namespace troupe::cli {

// The request that removes the directive of an operation that has ended, and with it the operation's warning. Nothing
// if it has no directive any more. `all` are the stored operations.
std::optional<command::directive> lift_for(const operations::summary& ended,
                                           const std::vector<operations::summary>& all,
                                           const console::cluster_status& c);

// After a cancelled rolling update: tells the operator if its current node is still reserved or in standby.
void report_held_node(const talk_options& o, const node_name& node);

// A cancelled update that still reserves its node comes before one that has begun since. Null: none is open.
const operations::summary* open_rolling_update(const console::cluster_status& c);

} // namespace troupe::cli
