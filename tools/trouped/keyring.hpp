// The secrets that this node can read: those of the cluster's state that are sealed for it. It follows the log command
// by command, as the ledger applies it, so that whatever the log has somebody do finds the secrets as they were then.
// All on the loop's thread.
#pragma once

#include "actors/cluster/ledger/messages.hpp"
#include "agents/environment.hpp"
#include "conf/keys.hpp"
#include "conf/secrets.hpp"

#include <deque>
#include <map>
#include <optional>
#include <string>

namespace troupe::daemon {

inline constexpr std::size_t max_former_secrets = 256; // that stay masked after they were changed or removed

class keyring {
public:
  keyring(node_name self, const conf::identity& who, agents::variable_map variables);

  void follow(const cluster::applied_command& c);
  [[nodiscard]] std::optional<std::string> find(const std::string& name) const;
  // For masking: the values of the secrets, and the variables of [environment].
  [[nodiscard]] std::shared_ptr<const conf::secrets> confidential() const { return confidential_; }

private:
  void read(const cluster::state& s);
  void list_confidential();

  struct secret {
    std::string sealed;
    std::optional<std::string> value; // unset: it is not for us
    bool operator==(const secret&) const = default;
  };
  node_name self_;
  conf::identity who_;
  lineage_id lineage_; // none: nothing was read yet
  log_index last_;
  std::map<std::string, secret> all_;
  agents::variable_map variables_;
  std::deque<std::string> former_; // the newest last
  std::shared_ptr<const conf::secrets> confidential_;
};

} // namespace troupe::daemon
