// What the cluster knows about the replicas of a promotable resource (level 13). The rules are in
// actors/cluster/replication, and their reasons in docs/internals/safety-replication.md.
#pragma once

#include "messages/types/ids.hpp"
#include "messages/types/score.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <variant>
#include <vector>

namespace troupe::replication {

inline constexpr std::size_t max_error = 1024; // bytes
inline constexpr std::size_t max_unit = 32;    // bytes
inline constexpr std::size_t max_kept = 16;
inline constexpr std::size_t max_path = 256; // bytes

// The result of the action `position`.
struct position {
  node_name node{};
  std::optional<std::uint64_t> value{}; // beside an error, it is only shown to the operator
  std::string error{};
  [[nodiscard]] bool is_answer() const { return value.has_value() && error.empty(); }
  bool operator==(const position&) const = default;
};

// How far a replica is behind, as the primary's monitor sees it.
struct lag {
  node_name node{};
  std::uint64_t behind = 0;
  std::string unit{}; // the agent's word, such as "bytes"
  bool operator==(const lag&) const = default;
};

// What an instance says of its own copy of the data.
struct copy_state {
  node_name node{};
  std::string activity{}; // the agent's word, such as "copying"; empty: none
  std::optional<std::uint32_t> percent{};
  std::string obstacle{};          // why it cannot become a replica
  std::vector<std::string> kept{}; // paths of data that it has replaced
  bool operator==(const copy_state&) const = default;
};

// "copying 40%"
[[nodiscard]] inline std::string activity_text(const copy_state& c) {
  return c.percent ? c.activity + " " + std::to_string(*c.percent) + "%" : c.activity;
}

// Of a resource with `promotable.by-position`. Each confirmed commit is on the last primary and, if there are other
// members, on one of them. All lists are sorted by node.
struct sync_set {
  resource_name resource{};
  bool is_invalid = false;          // a primary may have existed of which this record knows nothing
  log_index promotion{};            // 0: the resource is new, or the record is invalid
  node_name last_primary{};         // empty without a promotion, and when its machine was replaced
  std::vector<node_name> members{}; // the synchronous set, including the last primary
  node_name primary{};              // the last primary while it runs in that role
  std::vector<node_name> instances{};
  log_index generation{};            // the latest change of the fields above; a request for other members must name it
  log_index question{};              // since when no instance may be promoted; 0: one may be
  std::vector<position> positions{}; // the results for this question
  std::vector<lag> lags{};           // of the replicas that follow the primary
  log_index last_break{};            // the last promotion that was not shown to keep all confirmed commits
  std::vector<copy_state> copies{};  // of the instances that have something to say
  bool operator==(const sync_set&) const = default;
};

// --- reports of an instance ---
struct primary_report {
  log_index generation{};
  std::vector<node_name> members{}; // requested; empty: no change
  std::vector<lag> lags{};
  bool operator==(const primary_report&) const = default;
};
struct position_report {
  log_index question{};
  std::optional<std::uint64_t> value{};
  std::string error{};
  bool operator==(const position_report&) const = default;
};
struct report {
  resource_name resource{};
  std::uint32_t ordinal = 0;
  std::variant<primary_report, position_report, copy_state> what{};
  bool operator==(const report&) const = default;
};

// --- resources that are promoted by score ---
struct replica_score {
  node_name node{};
  score best{};            // its highest promotion score as a replica
  bool has_fallen = false; // far below that, so the replica lags
  score as_primary{};      // its highest score as the primary, or from a time without one
  bool operator==(const replica_score&) const = default;
};
struct replica_scores {
  resource_name resource{};
  std::vector<replica_score> replicas{}; // sorted by node
  bool operator==(const replica_scores&) const = default;
};

} // namespace troupe::replication

namespace troupe::command {

// `troupe promote --lose-data`: the instance on this node may be promoted, although it may lack confirmed commits.
struct loss_accepted {
  resource_name resource{};
  node_name node{};
  bool operator==(const loss_accepted&) const = default;
};

} // namespace troupe::command

namespace troupe::cluster {

struct sync_set_key {
  resource_name resource{};
  auto operator<=>(const sync_set_key&) const = default;
};
struct replica_scores_key {
  resource_name resource{};
  auto operator<=>(const replica_scores_key&) const = default;
};

} // namespace troupe::cluster
