// The secrets that this node can read: those of the cluster's state that are sealed for it. It follows the log command
// by command, as the ledger applies it, so that whatever the log has somebody do finds the secrets as they were then.
// All on the loop's thread.
#pragma once

#include "actors/cluster/ledger/messages.hpp"
#include "conf/keys.hpp"

#include <map>
#include <optional>
#include <string>

namespace troupe::daemon {

class keyring {
public:
  keyring(node_name self, const conf::identity& who)
    : self_(std::move(self))
    , who_(who) {}

  void follow(const cluster::applied_command& c);
  [[nodiscard]] std::optional<std::string> find(const std::string& name) const;

private:
  void read(const cluster::state& s);

  struct secret {
    std::string sealed;
    std::optional<std::string> value; // unset: it is not for us
  };
  node_name self_;
  conf::identity who_;
  lineage_id lineage_; // none: nothing was read yet
  log_index last_;
  std::map<std::string, secret> all_;
};

} // namespace troupe::daemon
