// The system's name service and this machine's addresses. These calls block.
#pragma once

#include "conf/host_names.hpp"

namespace troupe::conf {

result<std::string> resolve_host(const std::string& name); // a host_resolver

std::string own_host_name(); // without the domain

// The addresses of the interfaces that are up, without loopback.
std::vector<std::string> own_addresses();

} // namespace troupe::conf
