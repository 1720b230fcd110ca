// Whether the site is a pair, and the keys that let an address fail over there.
#pragma once

#include "tools/keepalived/input.hpp"
#include "tools/keepalived/services.hpp"

namespace troupe::keepalived {

// Two files are a pair, unless `unicast_peer` names further nodes. One file is a pair if it names one peer.
// `nodes` are the settings of `files`.
[[nodiscard]] bool is_pair(const std::vector<node_file>& files, const std::vector<settings>& nodes, notes& found);

// Whether the addresses of the service need `ignore-arp`.
[[nodiscard]] bool ignores_arp(const service& s, bool in_pair, notes& found);

} // namespace troupe::keepalived
