// Findings about the members of the cluster.
#include "actors/console/health/finders.hpp"
#include "actors/console/health/quorum.hpp"
#include "agents/ocf/exit_codes.hpp"
#include "messages/findings/kinds.hpp"
#include "messages/level.hpp"

namespace troupe::console {

namespace node_finder {

finding_kind kind_of_loss(const node_status& s, const member_line& m) {
  if (!m.witness) return is_waited_for(*s.cluster, m.node) ? finding_kind::node_unclean : finding_kind::node_lost;
  const bool votes = std::ranges::count(s.cluster->voters, m.node, &voter_line::node) > 0;
  return s.replica.leader.empty() && is_reachable(s, m.node) && !votes ? finding_kind::witness_without_vote
                                                                       : finding_kind::witness_lost;
}

bool awaits_only_expiry(const cluster_status& c, const node_name& node) {
  const auto is_expiry = [&](const finding& f) {
    return f.kind == finding_kind::address_lease_expiring && f.node == node;
  };
  return std::ranges::any_of(c.findings, is_expiry) && std::ranges::count(c.proofs, node, &proof_line::node) == 0;
}

finding fenced_node(const cluster_status& c, const member_line& m) {
  constexpr auto related_within = std::chrono::minutes{10};
  finding out{.kind = finding_kind::node_fenced, .node = m.node};
  for (const auto& f : c.failures) {
    if (f.node != m.node || f.operation != "stop" || !m.since || span(f.last, *m.since) > related_within) continue;
    out.resources.push_back(f.resource);
    out.exit_code = f.exit_code;
    out.result = agents::ocf::exit_text(f.exit_code);
    out.cause = f.note;
  }
  return out;
}

void add_member(const node_status& s, const member_line& m, finding_list& out) {
  const auto& c = *s.cluster;
  const auto report = [&](finding_kind kind, const std::string& cause = {}) {
    out.push_back({.kind = kind, .node = m.node, .cause = cause});
  };
  if (m.given_up) return report(finding_kind::node_given_up);
  const auto still_serves = [&](const finding& f) {
    return f.kind == finding_kind::address_on_lost_node && f.node == m.node;
  };
  if (std::ranges::any_of(c.findings, still_serves) && !is_waited_for(c, m.node)) return;
  // A node that shuts down puts itself in standby and gives the reason.
  const auto* standby = find_directive(c, command::directive_kind::standby, m.node.text);
  const bool own_standby = standby != nullptr && standby->origin.kind == command::origin_kind::node_shutdown;
  switch (m.here) {
  case presence::never_seen:
    return report(is_joining(s, m) ? finding_kind::node_joining : finding_kind::node_never_seen);
  case presence::suspected:
    if (c.fails_over_by_lease && !is_waited_for(c, m.node)) return report(kind_of_loss(s, m), m.evidence);
    return report(finding_kind::node_suspected, m.evidence);
  case presence::lost:
    if (awaits_only_expiry(c, m.node)) return;
    return report(kind_of_loss(s, m), m.evidence);
  case presence::detached:
    for (const auto& f : c.findings)
      if (f.kind == finding_kind::restarting_node_silent && f.node == m.node) return;
    return report(finding_kind::node_restarting);
  case presence::down:
    if (c.fencing == config::fencing_policy::off) return report(finding_kind::node_assumed_down);
    return out.push_back(fenced_node(c, m));
  case presence::left:
    if (!m.configured) return;
    if (own_standby) return report(finding_kind::node_left, standby->note);
    return report(standby != nullptr ? finding_kind::node_left_in_standby : finding_kind::node_left);
  case presence::joined:
    // Without a session or a leader, the standby dates from before this daemon started.
    if (own_standby && (s.session || !s.replica.leader.empty())) report(finding_kind::node_leaving);
    if (m.not_probed > 0) out.push_back({.kind = finding_kind::probes_pending, .node = m.node, .count = m.not_probed});
    return;
  }
}

} // namespace node_finder

void add_node_findings(const node_status& s, finding_list& out) {
  for (const auto& m : s.cluster->members) node_finder::add_member(s, m, out);
  for (const auto& v : s.cluster->voters)
    if (v.as == standing::learner) out.push_back({.kind = finding_kind::journal_lost, .node = v.node});
  for (const auto& skew : s.cluster->calendars)
    out.push_back({.kind = finding_kind::clock_skew, .node = skew.node, .time = skew.ahead});
}

} // namespace troupe::console
