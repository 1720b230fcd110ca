// Where a fence device's settings say that the plug of a node is.
//
// cluster::plug_identity() hashes the result and stores it in the log, so it must not change within a level.
#pragma once

#include "conf/conflicts/spelling.hpp"
#include "messages/config/config.hpp"

namespace troupe::conf {

struct plug_location {
  std::string address_parameter; // empty: the device has no address
  spelling::endpoint address;
  std::vector<std::string> outlets; // as written; by default the name of the node
  std::string outlet_parameter;     // empty: they come from `plugs`, or are the default
};

plug_location locate_plug(const config::fence_device& d, const node_name& target);

// With the port that the device's parameters set, if they do.
spelling::endpoint endpoint_of(const config::fence_device& d, std::string_view address);

} // namespace troupe::conf
