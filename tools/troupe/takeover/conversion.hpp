// Turns a live CIB into the configuration that takes over from it.
#pragma once

#include "tools/pacemaker/import/draft.hpp"
#include "tools/troupe/takeover/cib_state.hpp"

namespace troupe::cli::takeover {

struct conversion {
  config::cluster cluster; // with placeholder keys
  std::string toml;
  std::vector<pacemaker::import_cib::note> notes;
  std::vector<blocker> blockers;
};

struct conversion_input {
  std::string cib, corosync;
  stamp now{};
  std::function<result<std::string>(const std::string&)> resolve; // from a host name or address to an address
  pacemaker::import_cib::proof_judge fence_agents{};
  bool edited = false; // the operator supplies the configuration, and can correct what the import gets wrong
};

// Unlike import-cib, this leaves the runtime_state out: an agent could not delete a configured attribute.
conversion convert(const conversion_input& from);

// Only the nodes. A cluster with this configuration cannot start, stop or fence anything.
config::cluster without_resources(const config::cluster& full);

} // namespace troupe::cli::takeover
