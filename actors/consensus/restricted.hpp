// A restricted node may vote, learn and, as a voter, relay. It never leads (docs/internals/safety-consensus.md).
#pragma once

#include "messages/log_summary.hpp"

#include <set>

namespace troupe::consensus {

struct restricted_nodes {
  std::set<node_name> names{};
  // The configured voters. A replica that lags may have to learn from one of them that it has been elected.
  std::vector<node_name> electors{};

  // Removes what the sender may not claim. Returns false if the whole message is to be dropped.
  bool admit(const node_name& sender, const std::vector<voter>& voters, peer_message& incoming) const;
};

} // namespace troupe::consensus
