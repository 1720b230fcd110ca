// What fails together with a site, for a plan. Pure.
#pragma once

#include "actors/cluster/state.hpp"
#include "messages/types/result.hpp"

#include <set>

namespace troupe::supervisor {

struct site_loss {
  std::vector<node_name> nodes{}; // all that are lost
  std::set<std::string> sites{};  // whose fence devices are lost
  std::vector<node_name> reset{}; // of `nodes`: at other sites, and reset by sbd because its disks are lost
  bool only_whole_sites = false;
};

// The loss of `nodes` and `sites`. To lose all nodes of a site at once is to lose the site, unless it has only one.
// Fails if one of `sites` is unknown or already offline.
result<site_loss> loss_with_sites(const cluster::state& s, const std::vector<node_name>& nodes,
                                  const std::vector<std::string>& sites);

// The disks behind a fence device with agent = "sbd".

// True if the target's sbd would not act on a message from the executor.
bool sbd_ignores(const cluster::state& s, const config::fence_device& d, const node_name& executor,
                 const node_name& target);

// With SBD_PACEMAKER=no, sbd resets its node when it can read none of one or two disks, or no majority of three.
bool next_disk_failure_resets(const cluster::state& s, const config::fence_device& d);

} // namespace troupe::supervisor
