// The plugs of one node at a fence device, as they are written in one text.
#pragma once

#include "messages/config/config.hpp"

#include <string>
#include <string_view>
#include <vector>

namespace troupe::config {

// They are separated by commas, or by the device's parameter plug_separator. None gives one empty name: an agent whose
// device is one machine may need no name for it.
std::vector<std::string> plugs_in(std::string_view text, const fence_device& d);

} // namespace troupe::config
