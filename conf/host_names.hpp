// Host names and the default port in the addresses of nodes. A name is resolved once, when it is read, and the cluster
// stores only the IP address: a running cluster must not depend on DNS.
#pragma once

#include "conf/toml/tree.hpp"
#include "messages/config/config.hpp"
#include "messages/types/result.hpp"

#include <functional>

namespace troupe::conf {

inline constexpr std::uint16_t default_port = 5410;

// From a host name to an IP address. An error gives the cause and the fix.
using host_resolver = std::function<result<std::string>(const std::string& name)>;

// HOST or HOST:PORT. Without a resolver, HOST must be an IP address.
result<config::address> parse_node_address(std::string_view text, const host_resolver& resolve = {});

// Replaces the host names in `listen` and in the `addresses` of seeds and nodes.
void resolve_host_names(value& root, const host_resolver& resolve, diagnostics& out);

bool is_loopback(const std::string& ip);

// The one address at which other nodes can reach `name`, out of those that the name service `found`. IPv4 is preferred.
// Debian maps a machine's own name to 127.0.1.1; then `own`, the addresses of this machine, are used instead.
result<std::string> choose_address(const std::string& name, std::vector<std::string> found,
                                   const std::vector<std::string>& own);

} // namespace troupe::conf
