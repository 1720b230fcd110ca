// One operation of the agent troupe:address.
#pragma once

#include "messages/config/virtual_ip.hpp"
#include "messages/types/ids.hpp"
#include "messages/types/time.hpp"

namespace troupe::address {

enum class action : std::uint8_t { start, stop, monitor };

struct call {
  action what{};
  resource_name resource{};
  config::virtual_ip address{};
  duration timeout{};
  log_index as_of{}; // it waits until the keeper has joined and has applied this entry; 0: it does not wait
};

} // namespace troupe::address
