// The addresses at which a peer is dialled: those of the configuration, then those of its seed in node.toml.
//
// Either list can be out of date. After all nodes were renumbered only the seeds are correct, and the configuration
// cannot be changed before the nodes have met. Seed addresses are therefore tried until the peer is found at a
// configured address. Then they are dropped, because each dead address delays the move to a second network.
#pragma once

#include "transport/network.hpp"

#include <optional>

namespace troupe::transport {

class peer_addresses {
public:
  void set_configured(std::vector<endpoint> addresses) { configured_ = std::move(addresses); }
  void set_seed(std::vector<endpoint> addresses) { seed_ = std::move(addresses); }
  // The peer has authenticated itself at this address. Returns true if the address is a new one.
  bool found_at(const endpoint& address);

  [[nodiscard]] const std::vector<endpoint>& configured() const { return configured_; }
  // Empty without configured addresses: such a link only answers.
  [[nodiscard]] std::vector<endpoint> to_dial() const;
  // False for a seed address at which the peer has not been found. Another machine may have that address by now.
  [[nodiscard]] bool belongs_to_peer(const endpoint& address) const;

private:
  [[nodiscard]] bool is_configured(const endpoint& address) const;

  std::vector<endpoint> configured_;
  std::vector<endpoint> seed_;
  std::optional<endpoint> found_;
};

} // namespace troupe::transport
