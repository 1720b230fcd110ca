// Decides whether the daemon accepts a new configuration (inquiry/request_checks.hpp).
//
// If a changed section repeats a value of another one, this node's agents are asked for their metadata first. An agent
// that is missing here or does not answer in time is left out, so that a broken agent cannot block all changes.
#pragma once

#include "actors/console/inquiry/inquiry.hpp"
#include "actors/env/env.hpp"
#include "agents/fence/protocol.hpp"
#include "agents/ocf/operation.hpp"

namespace troupe::console::checks {

struct installed_agents {
  agents::ocf::installation resource;
  agents::fence::installation fence;
};

// Answers one inquire_faults with found_faults within inquiry_patience, and ends.
caf::behavior change_check(inquiry_actor* self, env::environment* env, const watching::directory_ptr& directory,
                           const std::string& path, installed_agents installed);

} // namespace troupe::console::checks
