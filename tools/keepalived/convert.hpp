// The configurations of Keepalived's nodes as resources, groups and locations. Pure.
#pragma once

#include "messages/config/config.hpp"
#include "tools/keepalived/input.hpp"
#include "tools/keepalived/notes.hpp"

namespace troupe::keepalived {

struct conversion {
  config::cluster additions{}; // without a name or nodes; of no use if `found` has failed
  notes found{};
};

[[nodiscard]] conversion convert(const std::vector<node_file>& nodes, const file_access& files);

} // namespace troupe::keepalived
