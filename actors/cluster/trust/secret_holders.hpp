// Keeps the copies of each secret in line with config::entitlement. Of the online, unrestricted nodes that have a
// copy, the first by name does the work. The leader cannot, because it may be a witness or a new node.
#pragma once

#include "actors/cluster/state.hpp"
#include "conf/keys.hpp"
#include "messages/config/trust.hpp"

namespace troupe::cluster {

class secret_holders {
public:
  secret_holders(node_name self, const conf::identity& key)
    : self_(std::move(self))
    , key_(key) {}

  void touched(const state& s, const record_key& key);
  void recheck() { outdated_ = true; }
  // The next command for this node to submit. Call recheck() when it has been applied or refused.
  std::optional<command::secret_copies> next(const state& s);

  // Unset: this node cannot open `sealed`, or `recipient` is not a valid key.
  [[nodiscard]] std::optional<std::string> reseal(const std::string& name, const std::string& sealed,
                                                  const public_key& recipient) const;

private:
  std::vector<command::attribute_item> corrections(const state& s, const std::string& name, const std::string& value);

  node_name self_;
  conf::identity key_;
  std::set<node_name> online_;
  bool outdated_ = true;
  bool waits_for_stop_ = false; // a node keeps a copy only to stop a resource
  std::optional<log_index> configuration_;
  std::map<node_name, config::entitlement> entitled_; // cached for configuration_
};

} // namespace troupe::cluster
