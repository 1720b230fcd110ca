// DRBD's handlers `fence-peer` and `unfence-peer`. Who goes on writing without a peer marks that one as outdated, by an
// attribute in the log. A marked node cannot do the same, so DRBD does not let it become the primary while it is apart;
// a location on the mark keeps the cluster from trying.
//
// The log decides between two that ask at once: each looks for its own mark after it has written the other's, so the
// later one finds it. Without a majority nothing is written, and DRBD's writes stay frozen.
//
// Rejected: to switch the peer off, as DRBD's handler for stonith_admin does. It costs a healthy machine for a broken
// cable.
#pragma once

#include "tools/agent_commands/drbd_peers.hpp"
#include "tools/agent_commands/session.hpp"

namespace troupe::agent_commands {

using drbd_environment = std::function<std::string(const std::string&)>;

// Exit codes as DRBD reads them: 4, the peer is outdated; 1, it is not.
int drbd_fence_peer(session& s, const drbd_environment& variable);
// Of this node, which has been brought up to date, and of who has what it has. 0 or 1.
int drbd_unfence_peer(session& s, const drbd_environment& variable);

} // namespace troupe::agent_commands
