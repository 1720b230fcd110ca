// What shells need to complete a command line with subcommands. Names of nodes and resources are asked from the cluster
// when they are needed: `PROGRAM completion names [KIND]`.
#pragma once

#include "tools/client/manual/command_line.hpp"

#include <string>

namespace troupe::manual {

std::string bash_completion(const program& of);
std::string zsh_completion(const program& of);
std::string fish_completion(const program& of);

} // namespace troupe::manual
