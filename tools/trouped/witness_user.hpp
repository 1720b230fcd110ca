// Each instance of troupe-witness@.service runs as a system user of its own, so that the clusters on one machine cannot
// reach each other's keys, data or sockets.
//
// The daemon starts as root, and changes its user after it has read node.toml and the key, which stay root's. User= and
// DynamicUser= of systemd cannot do that: they limit the instance's name, and could not give the socket to `viewers`
// without making every witness a member of that group.
#pragma once

#include "messages/types/result.hpp"
#include "tools/trouped/settings.hpp"

#include <cstdint>
#include <optional>
#include <string>

namespace troupe::daemon {

std::string witness_user(const std::string& instance);

// If the user does not exist, this process is replaced with systemd-sysusers.
result<void> create_witness_user(const std::string& instance);

result<void> create_witness_directories(const std::string& instance);

// Why the instance has to remain root; empty: it need not. Other directories than its own may be shared, like /run.
std::string why_witness_stays_root(const settings& what);

// Gives the instance's directories to its user, and becomes that user. Call it before any thread is started. The daemon
// keeps the capabilities for locked memory and CPU priority, and the programs that it runs get none.
result<void> become_witness_user(const settings& what, std::optional<std::uint32_t> viewers);

} // namespace troupe::daemon
