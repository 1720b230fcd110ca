#include "transport/peer_addresses.hpp"

#include <algorithm>
#include <utility>

namespace troupe::transport {

bool peer_addresses::found_at(const endpoint& address) {
  return std::exchange(found_, address) != address;
}

bool peer_addresses::is_configured(const endpoint& address) const {
  return std::ranges::find(configured_, address) != configured_.end();
}

std::vector<endpoint> peer_addresses::to_dial() const {
  auto all = configured_;
  if (all.empty() || (found_ && is_configured(*found_))) return all;
  for (const auto& address : seed_)
    if (!is_configured(address)) all.push_back(address);
  return all;
}

bool peer_addresses::belongs_to_peer(const endpoint& address) const {
  return found_ == address || is_configured(address);
}

} // namespace troupe::transport
