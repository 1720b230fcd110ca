// Why a request was not carried out, for programs: the `kind` and `subjects` of --json (docs/reference/json.md).
#pragma once

#include "messages/command/outcome.hpp"

#include <map>
#include <string>

namespace troupe::console {

enum class refusal_kind : std::uint8_t {
  failed, // no other kind applies
  usage,
  unreachable,
  no_answer,
  version_mismatch,
  permission_denied,
  no_cluster,
  no_quorum,
  expired,
  not_confirmed,
  unknown_node,
  unknown_resource,
  unknown_device,
  unknown_name,
  unknown_agent,
  unknown_version,
  unknown_token,
  already_exists,
  invalid_argument,
  invalid_configuration,
  invalid_backup,
  conflict,
  level_too_low,
  in_use,
  node_online,
  cannot_fence,
  cannot_start,
  cannot_move,
  join_refused,
  not_settled,
  nothing_changes,
  no_directive,
  not_promotable,
  not_running,
  node_offline,
  node_rebooted,
  in_progress,
  wrong_state,
  quorum_at_risk,
  too_large,
};
inline constexpr refusal_kind last_refusal_kind = refusal_kind::too_large;
std::string_view name_of(refusal_kind kind); // "unknown-node"
refusal_kind kind_of(refusal r);

using refusal_subjects = std::map<std::string, std::string>; // "node" -> "n1"

// The kind travels as a word, so a client also passes on the kinds of a newer daemon.
struct refusal_cause {
  std::string kind{}; // empty: a daemon up to level 9 has not named one
  refusal_subjects subjects{};
  [[nodiscard]] bool is(refusal_kind k) const { return kind == name_of(k); }
  bool operator==(const refusal_cause&) const = default;
};

// Subjects with an empty name are left out, and long names are cut.
refusal_cause because(refusal_kind kind, refusal_subjects subjects = {});

// `changed` lists the keys or requests that have changed.
std::string conflict_text(const std::string& changed);

} // namespace troupe::console
