// The network calls of `setup` and `join`.
#pragma once

#include "messages/config/config.hpp"
#include "transport/enrollment/client.hpp"

namespace troupe::cli::setup {

transport::endpoint endpoint_of(const config::address& a);

// This machine's IP address on the route to the first reachable contact. Without contacts: its only address, or else
// the address of its host name.
result<std::string> default_ip(const std::vector<transport::enrollment::contact>& contacts);

result<void> check_can_listen(const config::address& a);

// Sends and receives until the client has finished or the time has run out.
void run_exchange(transport::enrollment::client& client, duration limit);

} // namespace troupe::cli::setup
