// Decides which nodes may connect to this one.
//
// A member of a cluster accepts the nodes of the newest configuration that it has ever seen. It saves them in a file,
// because after a restart its log begins with an old configuration, which may still list a removed node.
//
// A node without that file has not joined yet. All nodes of the configuration that it has reached may be gone, so it
// also accepts its seeds. They can send it the log, but get nothing from it (consensus/log_readers.hpp).
#pragma once

#include "messages/config/config.hpp"
#include "messages/types/ids.hpp"
#include "transport/identity.hpp"

#include <optional>
#include <set>

namespace troupe::node {

struct saved_members {
  lineage_id lineage;
  log_index since;       // the log has these nodes from this entry on
  config::cluster nodes; // only its nodes are set
  bool operator==(const saved_members&) const = default;
};

// What to save after the log has reached `c` at entry `at`. Unset: `saved` remains valid, or it is too early to save.
std::optional<saved_members> members_to_save(const std::optional<saved_members>& saved, const lineage_id& lineage,
                                             const config::cluster& c, log_index at, bool has_joined);

struct peer_list {
  transport::directory_of_keys keys;
  std::set<node_name> restricted{};
  std::size_t own_networks = 1;
};

peer_list members_as_peers(const config::cluster& c, const node_name& self);

// A machine may have been replaced since a seed or the configuration was written. `prefer_seeds` says whose key counts.
// A seed that is not in `peers` is restricted.
void add_seeds(peer_list& peers, const std::vector<transport::pinned_node>& seeds, bool prefer_seeds);

} // namespace troupe::node
