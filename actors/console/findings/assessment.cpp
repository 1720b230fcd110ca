#include "actors/console/findings/assessment.hpp"

#include "actors/console/findings/finders.hpp"
#include "messages/console/status_rows.hpp"
#include "messages/findings/kinds.hpp"

#include <set>

namespace troupe::console {

namespace assessment {

// Without quorum, only half of the voters can accept one, for another voter. So can a lone voter that has booted.
bool takes_confirmation(const node_status& s, const finding& f) {
  if (!s.cluster || f.kind == finding_kind::quorum_needs_fencing || quorum_of(s).state != quorum_state::no) return true;
  const auto& voters = s.cluster->voters;
  if (f.node == s.node) return false;
  return voters.size() == 1 || (voters.size() % 2 == 0 && std::ranges::count(voters, f.node, &voter_line::node) > 0);
}

// Only an operator wants this online node fenced.
bool is_fence_test(const node_status& s, const node_name& node) {
  if (!s.cluster || find_directive(*s.cluster, command::directive_kind::fence, node.text) == nullptr) return false;
  const auto is_online = [&](const member_line& m) { return m.node == node && m.here == presence::joined; };
  const auto cannot_stop = [&](const holder_line& h) { return h.node == node && h.now == phase::stop_failed; };
  return std::ranges::any_of(s.cluster->members, is_online) && std::ranges::none_of(s.cluster->holders, cannot_stop);
}

// No command is advised that the cluster would refuse now.
void replace_futile_advice(const node_status& s, finding& f) {
  const bool confirms = advises_confirmation(f.kind);
  if (!s.cluster || !(confirms || entry_of(f.kind).needs == advice_needs::quorum)) return;
  const bool has_quorum = quorum_of(s).state != quorum_state::no;
  if (confirms ? !takes_confirmation(s, f) : !has_quorum) {
    f.way_out = "Restore quorum first";
    f.next_command.clear();
  } else if (confirms && has_quorum && is_fence_test(s, f.node)) {
    f.next_command = "troupe fence " + f.node.text + " --take-back";
    f.way_out = "Fix the fence device, or cancel the request with `" + f.next_command + "`";
  }
}

// Nobody has to boot a node that its fence device powers on.
void replace_boot_advice(const node_status& s, finding& f) {
  const bool asks_for_boot =
      f.kind == finding_kind::node_fenced || (f.kind == finding_kind::quorum_at_risk && f.nodes.size() == 1);
  const auto is_booting = [&](const finding& each) {
    return each.kind == finding_kind::node_booting && each.node == f.node;
  };
  if (!asks_for_boot || !s.cluster || std::ranges::none_of(s.cluster->findings, is_booting)) return;
  f.way_out = "Wait for " + f.node.text + " to rejoin";
  if (!f.next_command.empty()) f.way_out += ". Run `" + f.next_command + "` for the cause";
}

finding_list collect_findings(const node_status& s) {
  auto found = s.findings;
  add_local_findings(s, found);
  if (s.cluster) {
    add_node_findings(s, found);
    add_site_findings(s, found);
    add_fencing_findings(s, found);
    found.append_range(s.cluster->findings);
  }
  for (auto& f : found) {
    f = describe(std::move(f));
    replace_futile_advice(s, f);
    replace_boot_advice(s, f);
  }
  return found;
}

bool weakens_fencing(finding_kind kind) {
  using enum finding_kind;
  const auto& entry = entry_of(kind);
  const bool lasting = entry.scope == finding_scope::device || entry.scope == finding_scope::none;
  return (entry.area == finding_area::fencing && lasting && entry.label <= urgency::warning) ||
         kind == fencing_failed_earlier || kind == no_fence_device || kind == node_without_fence_device ||
         kind == unfencing_failed;
}

fencing_state fencing_state_of(const node_status& s, const std::vector<problem>& all) {
  using enum finding_kind;
  if (s.cluster->fencing == config::fencing_policy::none) return fencing_state::not_configured;
  if (s.cluster->fencing == config::fencing_policy::off) return fencing_state::off;
  std::set<finding_kind> kinds;
  for (const auto& p : all) {
    kinds.insert(p.cause.kind);
    for (const auto& f : p.consequences) kinds.insert(f.kind);
  }
  const auto any = [&](auto... kind) { return (kinds.contains(kind) || ...); };
  if (any(fencing_failed, fence_call_failed, fence_device_unusable) ||
      (any(quorum_needs_fencing) && any(fence_device_failing, fence_target_failing)))
    return fencing_state::failing;
  if (std::ranges::any_of(kinds, weakens_fencing)) return fencing_state::degraded;
  if (any(quorum_needs_fencing)) return fencing_state::pending;
  if (quorum_of(s).state == quorum_state::no) return fencing_state::needs_quorum;
  if (any(fencing_in_progress)) return fencing_state::in_progress;
  return any(node_unclean, node_suspected, stop_failed, fencing_requested) ? fencing_state::pending : fencing_state::ok;
}

} // namespace assessment

health_report assess_health(const node_status& s) {
  const auto current = without_stale_reports(s);
  health_report out{group_by_cause(current, assessment::collect_findings(current))};
  if (s.cluster) out.fencing = assessment::fencing_state_of(s, out.problems);
  return out;
}

} // namespace troupe::console
