// The records that the commands of updates.hpp write, and those of the last cleanup and the last recovery.
#pragma once

#include "messages/command/updates.hpp"
#include "messages/types/time.hpp"

#include <vector>

namespace troupe::cluster {

// A node's state with its storage fence devices. actors/cluster/fencing/storage_access.hpp has the transitions.
enum class access : std::uint8_t {
  needless, // it is not the target of such a device
  unasked,  // it has not requested access in this boot, with these devices
  asked,    // its first `on` may be running
  early,    // the same, but an `off` for its previous boot may still take effect [K7], so `on` must be repeated
  again,    // another `on` is due or running
  failed,   // the last `on` failed and will be retried
  in,
  doubted, // an attempt tried to revoke its access, and freed nothing
  out,     // its access was revoked and its resources were freed
};
struct storage_access {
  access is = access::needless;
  std::string devices{}; // their fingerprint at the last request
  log_index attempt{};   // doubted, out: the latest attempt to revoke access
  std::string note{};    // failed: the cause
  bool operator==(const storage_access&) const = default;
};
struct storage_key {
  node_name node{};
  auto operator<=>(const storage_key&) const = default;
};
struct storage_record {
  boot_id boot{}; // not the boot's number, which also changes when a node rejoins after an assumed death
  storage_access status{};
  bool operator==(const storage_record&) const = default;
};

struct evacuation_key {
  node_name node{};
  auto operator<=>(const evacuation_key&) const = default;
};

struct ticket_key {
  std::string name{};
  auto operator<=>(const ticket_key&) const = default;
};
struct ticket_record {
  command::ticket_state state{};
  bool operator==(const ticket_record&) const = default;
};

struct fork_key {
  node_name node{};
  auto operator<=>(const fork_key&) const = default;
};
struct fork_record {
  journal_id journal{}; // that the node has set aside
  bool operator==(const fork_record&) const = default;
};

struct alert_progress_key {
  std::string alert{};
  auto operator<=>(const alert_progress_key&) const = default;
};

// After a cleanup, nodes probe the resources that they do not run.
struct cleanup_key {
  auto operator<=>(const cleanup_key&) const = default;
};
struct last_cleanup {
  log_index at{};
  resource_name resource{}; // empty: all
  bool operator==(const last_cleanup&) const = default;
};

// The last `troupe recover`.
struct recovery_key {
  auto operator<=>(const recovery_key&) const = default;
};
struct gone_node {
  node_name node;
  std::string why; // the operator's reason
  bool operator==(const gone_node&) const = default;
};
struct recovery_record {
  stamp at{}; // a date
  std::string user{};
  node_name node{};
  std::vector<gone_node> gone{};
  std::string summary{}; // replaces the other members in a record that was converted from an attribute
  bool operator==(const recovery_record&) const = default;
};

} // namespace troupe::cluster
