// The steps of `troupe node remove`. Each follows from the status alone, so the command can be resumed. Pure.
#pragma once

#include "messages/console/console.hpp"
#include "messages/types/result.hpp"

namespace troupe::cli::setup {

enum class removal_step : std::uint8_t { standby, drain, transfer_vote, shut_down, unconfigure };

// Fails if the node cannot be removed safely now. The status must have a cluster.
result<removal_step> next_removal_step(const console::node_status& status, const node_name& node);

} // namespace troupe::cli::setup
