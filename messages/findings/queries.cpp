#include "messages/findings/queries.hpp"

#include "messages/findings/kinds.hpp"

#include <algorithm>

namespace troupe::console {

bool is_stall(finding_kind kind) {
  return kind == finding_kind::disk_stalled || kind == finding_kind::network_stalled ||
         kind == finding_kind::node_replaying;
}

bool is_failure(finding_kind kind) {
  return kind == finding_kind::start_failed || kind == finding_kind::promote_failed ||
         kind == finding_kind::resource_failed;
}

bool is_unset_secret(finding_kind kind) {
  return kind == finding_kind::secret_not_set;
}

bool is_outdated_secret(finding_kind kind) {
  return kind == finding_kind::secret_outdated;
}

bool is_loss_of_journals(finding_kind kind) {
  return kind == finding_kind::quorum_journals_lost;
}

bool is_lack_of_cgroups(finding_kind kind) {
  return kind == finding_kind::cgroups_unavailable;
}

bool ends_with_takeover(finding_kind kind) {
  return kind == finding_kind::pacemaker_running || kind == finding_kind::pacemaker_enabled ||
         kind == finding_kind::takeover_unfinished;
}

bool has_subjects(finding_kind kind) {
  return kind != finding_kind::other;
}

bool rules_out_device(const finding& f, const device_name& device, const node_name& node) {
  return f.device == device && (f.kind == finding_kind::fence_device_unusable ||
                                (f.kind == finding_kind::fence_device_failing && f.node == node));
}

bool blames_plug(const finding& f) {
  return f.kind == finding_kind::fence_target_failing;
}

bool is_impact(const finding& f) {
  return f.kind == finding_kind::resources_blocked || f.kind == finding_kind::resources_unknown ||
         f.kind == finding_kind::resources_delayed;
}

// Each node reports a broken device, usually with the same error.
bool is_repetition(const problem& p, const finding& f) {
  const auto covers = [&](const finding& other) {
    return other.kind == finding_kind::fence_device_unusable && other.device == f.device && other.cause == f.cause;
  };
  return f.kind == finding_kind::fence_device_failing &&
         (covers(p.cause) || std::ranges::any_of(p.consequences, covers));
}

// One confirmation for a site replaces those for its nodes.
bool needs_own_fix(const problem& p, const finding& f) {
  using enum finding_kind;
  bool of_site = p.cause.kind == site_unclean || p.cause.kind == quorum_needs_site;
  return urgency_of(f) <= urgency::critical &&
         !(of_site && (f.kind == fencing_failed || f.kind == fence_call_failed || f.kind == quorum_needs_fencing));
}

} // namespace troupe::console
