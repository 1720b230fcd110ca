// The server's process on this node.
#pragma once

#include "tools/postgresql/instance.hpp"
#include "tools/postgresql/session.hpp"

namespace troupe::postgresql {

// The one that runs in the data directory, whoever has started it.
[[nodiscard]] std::optional<int> server_pid(const settings& set);
[[nodiscard]] bool is_standby(const settings& set);

// Always as a replica, of `known.source` or of nobody. It waits up to `patience` for connections to be accepted.
void start_server(instance& self, duration patience);
// Gracefully if that is possible before the deadline.
void stop_server(const settings& set, instant deadline);

// Saves the memory, and has the server read the settings that follow from it.
void apply_settings(const instance& self);

// As the superuser. Its commits wait for no replica.
[[nodiscard]] std::string local_conninfo(const settings& set, const std::string& name = "troupe");
// Waits while the server is starting. False if it still is at the deadline.
[[nodiscard]] bool await_connections(const settings& set, instant deadline);

} // namespace troupe::postgresql
