// The parameters of a fence device that do not have the effect that they ask for. Pure.
#pragma once

#include "agents/metadata.hpp"
#include "messages/config/config.hpp"

#include <string>
#include <vector>

namespace troupe::agents::fence {

struct ineffective_parameter {
  std::string name;
  std::string cause, fix;
  bool unsafe = false; // a running node can count as fenced
};

// What follows from the configuration alone. Removing such a parameter changes nothing.
std::vector<ineffective_parameter> overridden_parameters(const config::fence_device& d);

// Those, and what follows from the agent's metadata, which may be nullptr. A default of the agent can be among them.
std::vector<ineffective_parameter> ineffective_parameters(const config::fence_device& d, const metadata* described);

// The parameters that the agent does not have, except those of overridden_parameters().
std::vector<ineffective_parameter> unknown_parameters(const config::fence_device& d, const metadata& described);

} // namespace troupe::agents::fence
