// Which replicas the primary waits for, and which synchronous set it requests. Pure.
// The reasons are in docs/internals/safety-replication.md.
#pragma once

#include <optional>
#include <set>
#include <string>

namespace troupe::postgresql {

using node_set = std::set<std::string>; // without the primary

struct sync_view {
  std::optional<node_set> recorded; // the members; unset while a request is undecided
  node_set named;                   // in synchronous_standby_names
  node_set current;                 // they follow this promotion, and keep up
  node_set recent;                  // instances that have made progress in the last seconds
  bool is_void = false;             // a commit may have been confirmed without a member
  bool needs_replica = false;       // commits wait even if there is none
};

struct sync_step {
  node_set named;
  std::optional<node_set> request{};
  // Request it only when the server waits for `named`, and one of them has all that was confirmed before.
  bool needs_proof = false;
  bool operator==(const sync_step&) const = default;
};

[[nodiscard]] sync_step next_step(const sync_view& view);

// The name under which a replica connects. It takes it only after it has compared its WAL with that of this promotion,
// so a server that has diverged can confirm nothing.
[[nodiscard]] std::string application_name(const std::string& promotion, const std::string& node);
// For synchronous_standby_names. If `named` is empty, commits wait either for ever or not at all.
[[nodiscard]] std::string standby_names(const std::string& promotion, const node_set& named, bool waits);

} // namespace troupe::postgresql
