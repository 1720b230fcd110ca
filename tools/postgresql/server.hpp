// The server's process on this node.
#pragma once

#include "tools/postgresql/instance.hpp"
#include "tools/postgresql/session.hpp"

namespace troupe::postgresql {

// The one that runs in the data directory, whoever has started it.
[[nodiscard]] std::optional<int> server_pid(const settings& set);
[[nodiscard]] bool is_standby(const settings& set);
// False for a server that was started by hand, which ignores the agent's settings.
[[nodiscard]] bool is_own_server(const settings& set);
// It has the higher limits of an earlier primary (limits.hpp).
[[nodiscard]] bool has_raised_limits(const settings& set);
// With the last error in its log.
[[nodiscard]] fault server_has_ended(const settings& set, code result = code::generic);

// Always as a replica, of `known.source` or of nobody. It waits up to `patience` for connections to be accepted.
void start_server(instance& self, duration patience);
// With its configured limits. It accepts no connections until it is promoted.
void start_for_promotion(instance& self);
// Gracefully if that is possible within `patience`, and before the deadline.
void stop_server(const settings& set, instant deadline, duration patience = 1h);

// Saves the memory, and has the server read the settings that follow from it.
void apply_settings(const instance& self);

// As the superuser. Its commits wait for no replica.
[[nodiscard]] std::string local_conninfo(const settings& set, const std::string& name = "troupe");
// If clients have taken all connections, it takes one of those for replication.
[[nodiscard]] session connect_locally(const settings& set, const std::string& name = "troupe");
// Waits while the server is starting. False if it still is at the deadline.
[[nodiscard]] bool await_connections(const settings& set, instant deadline);

} // namespace troupe::postgresql
