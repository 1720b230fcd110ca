// Whether the instances that some requests end have ended. Starts on other nodes do not count. Pure.
//
// The holders of a status decide that. The daemon's verdict on the same requests says whether the remaining instances
// can still end.
#pragma once

#include "messages/console/status.hpp"

namespace troupe::cli::settle {

// A stop, standby, ban, move, fencing or shutdown. A ban without a node stands for all nodes.
[[nodiscard]] bool ends_something(const command::directive& request);

[[nodiscard]] console::settle_verdict assess_ending(const console::cluster_status& c,
                                                    const std::vector<command::directive>& requests,
                                                    const console::settle_verdict& of_daemon);

// An action is within its timeout, on an instance that is to end or on a resource that it waits for.
[[nodiscard]] bool is_ending(const console::cluster_status& c, const std::vector<command::directive>& requests);

// Blocked if the daemons would exit without stopping an instance that the request ends.
[[nodiscard]] console::settle_verdict assess_leftovers(const console::cluster_status& c,
                                                       const command::directive& request);

} // namespace troupe::cli::settle
