// Completes a configuration change before it is planned or submitted: merges it with the changes that others have made
// since its author read the configuration, and decides which resources are reloaded instead of restarted.
#pragma once

#include "actors/console/checks/change_check.hpp"

namespace troupe::console::checks {

struct prepare_change { // answered with prepared_change
  cluster::state_ptr whole;
  std::shared_ptr<const command::config_set> change; // shared, so that the event loop copies no configuration
  std::shared_ptr<const change_terms> terms;
};

struct prepared_change {
  command::config_set change;           // for the state of the request
  std::vector<std::string> conflicts{}; // what has changed since; then `change` is unaltered
};

// Answers one request within inquiry_patience, and ends.
caf::behavior change_preparation(inquiry_actor* self, env::environment* env, const watching::directory_ptr& directory,
                                 const std::string& path, installed_agents installed);

} // namespace troupe::console::checks
