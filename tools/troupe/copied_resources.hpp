// Warns of resources that look like an unedited copy, if their agent does not say which parameters must be unique.
#pragma once

#include "agents/ocf/operation.hpp"
#include "conf/conflicts/conflicts.hpp"

namespace troupe::cli {

// An agent that reads the name of its resource may use it to tell two resources apart, and is left out.
std::vector<conf::finding> find_copied_resources(const config::cluster& c, const conf::agent_traits& traits,
                                                 const agents::ocf::installation& where);

} // namespace troupe::cli
