// What an operator reads when the cluster refuses what he said: in his words, with the name that was wrong. The kernel
// answers with a code, which is the same for whoever asks.
#pragma once

#include "messages/console/console.hpp"

#include <string>
#include <vector>

namespace troupe::cli {

std::string refusal_text(const console::request& asked, refusal why);

// Whom `still_holds` speaks of when a configuration was refused: the nodes that it leaves out, though they are here or
// hold something. Empty: none, by now.
std::string still_needed(const console::cluster_status& c, const std::vector<node_name>& kept);

} // namespace troupe::cli
