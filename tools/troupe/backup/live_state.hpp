// What `troupe backup` and `troupe restore` both read from the running cluster.
#pragma once

#include "messages/config/node_kinds.hpp"
#include "tools/troupe/backup/secret_keys.hpp"
#include "tools/troupe/daemon_link.hpp"

namespace troupe::backup {

inline std::string lineage_of(const console::node_status& status) {
  return status.cluster ? to_hex(status.cluster->lineage.bytes) : std::string();
}

inline public_key key_of(const config::cluster& c, const node_name& name) {
  const auto* node = config::find_node(c, name);
  return node != nullptr ? node->key : public_key{};
}

} // namespace troupe::backup
