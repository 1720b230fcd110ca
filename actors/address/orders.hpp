// What the holder does with an address, whatever its lease record says.
#pragma once

#include "messages/config/virtual_ip.hpp"
#include "messages/types/ids.hpp"
#include "messages/types/time.hpp"

#include <map>
#include <string>

namespace troupe::address {

enum class order_kind : std::uint8_t {
  leave,     // the lease record decides
  serve,     // add it and open its gate, on a timer of this node's own if no lease runs
  hold_back, // do not open its gate, and close it with the next renewal
  withdraw,  // remove it
};

struct order {
  resource_name resource{};
  config::virtual_ip address{};
  order_kind what{};
  bool operator==(const order&) const = default;
};

struct orders {
  std::map<std::string, order> by_ip{};
  duration length{}; // of the own timer
  bool operator==(const orders&) const = default;
};

// What the holder knows about one address.
struct service {
  bool is_active = false;  // it is on its interface, and no gate drops its traffic
  bool is_gated = false;   // the daemon has put it there, or has adopted it
  bool is_stopped = false; // by an action, and not started since
  bool operator==(const service&) const = default;
};

} // namespace troupe::address
