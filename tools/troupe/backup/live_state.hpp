// Reads the state that `troupe backup` saves and `troupe restore` compares with.
#pragma once

#include "messages/config/node_kinds.hpp"
#include "tools/troupe/backup/secret_keys.hpp"
#include "tools/troupe/daemon_link.hpp"

namespace troupe::backup {

// Calls use(backup_data) and returns its exit status.
template <class Use>
int with_live_state(const cli::talk_options& o, const console::node_status& status, Use use) {
  if (status.cluster && !status.cluster->no_quorum) // only released daemons omit this field
    return cli::fail(o, console::because(console::refusal_kind::version_mismatch),
                     "the running trouped is too old for backups. Upgrade it and restart it.");
  return cli::ask_for<console::backup_data>(o, console::ask_backup{}, use);
}

inline std::string lineage_of(const console::node_status& status) {
  return status.cluster ? to_hex(status.cluster->lineage.bytes) : std::string();
}

inline public_key key_of(const config::cluster& c, const node_name& name) {
  const auto* node = config::find_node(c, name);
  return node != nullptr ? node->key : public_key{};
}

} // namespace troupe::backup
