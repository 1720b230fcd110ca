// Findings about the members and sites of the cluster, and about their upgrade.
#include "actors/cluster/holdings.hpp"
#include "actors/cluster/ledger/new_lineage.hpp"
#include "actors/cluster/reports/record_text.hpp"
#include "actors/console/findings/finders.hpp"
#include "agents/ocf/exit_codes.hpp"
#include "messages/console/sites.hpp"
#include "messages/console/status_rows.hpp"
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

// A site of one node needs no finding beside that of the node.
void add_site_findings(const node_status& s, finding_list& out) {
  using enum finding_kind;
  const bool led = !s.replica.leader.empty();
  for (const auto& site : site_views(s)) {
    if (!site.online.empty() || site.nodes.size() < 2) continue;
    auto report = [&](finding_kind kind) { out.push_back({.kind = kind, .name = site.name, .nodes = site.nodes}); };
    if (led)
      report(site.state == site_state::unclean ? site_unclean : site_offline);
    else if (!s.unproved.empty() && 2 * site.votes == s.cluster->voters.size())
      report(quorum_needs_site);
  }
}

static void add_shutdown_locks(finding_list& out, const cluster::state& s) {
  std::map<node_name, std::vector<resource_name>> waiting;
  for (auto& [key, d] : s.all<cluster::directive_key>())
    if (cluster::is_shutdown_lock(key, d.value)) waiting[d.value.to].emplace_back(key.subject);
  for (auto& [node, names] : waiting)
    add(out, {.kind = finding_kind::shutdown_locked, .node = node, .resources = names});
}

static void add_recovery(finding_list& out, const cluster::state& s) {
  auto* told = cluster::recovery_of(s);
  if (!told) return;
  finding f{.kind = finding_kind::cluster_recovered, .cause = cluster::recovery_text(told->value)};
  for (auto& gone : told->value.gone) f.nodes.push_back(gone.node);
  add(out, std::move(f));
}

// [K7] Nothing tells of it else, as place() gives such a node nothing that could wait.
static void add_late_fencing(finding_list& out, const cluster::state& s, stamp now) {
  for (auto& [key, m] : s.all<cluster::member_key>()) {
    if (!cluster::acting_session(s, key.node) || std::max(now, s.now()) >= m.value.acts_from) continue;
    auto left = std::max<stamp::duration>(m.value.acts_from - now, {});
    add(out, {.kind = finding_kind::late_fencing_possible,
              .node = key.node,
              .time = std::chrono::ceil<std::chrono::seconds>(left)});
  }
}

static void add_flapping_nodes(finding_list& out, const cluster::state& s, stamp now) {
  for (auto& [key, m] : s.all<cluster::member_key>()) {
    auto until = cluster::rests_until(s, key.node);
    if (!until) continue;
    auto left = std::chrono::ceil<std::chrono::minutes>(std::max<stamp::duration>(*until - now, {}));
    add(out, {.kind = finding_kind::node_flapping, .node = key.node, .time = left});
  }
}

static void add_host_faults(finding_list& out, const cluster::state& s) {
  for (const auto& [key, entry] : s.all<cluster::member_key>()) {
    const auto& host = entry.value.host;
    if (host == command::host_status{} || !cluster::acting_session(s, key.node)) continue;
    if (!host.launch_error.empty())
      add(out, {.kind = finding_kind::launch_failing, .node = key.node, .cause = host.launch_error});
    else
      add(out, {.kind = finding_kind::monitors_late,
                .node = key.node,
                .resources = host.late_monitors,
                .more_resources = host.more_late_monitors});
  }
}

void add_member_findings(cluster_status& out, const cluster::state& s, stamp now) {
  add_recovery(out.findings, s);
  add_late_fencing(out.findings, s, now);
  add_flapping_nodes(out.findings, s, now);
  add_shutdown_locks(out.findings, s);
  add_host_faults(out.findings, s);
  for (auto& m : out.members) {
    m.rests = cluster::rests_until(s, m.node).has_value();
    m.given_up = m.configured && cluster::is_given_up(s, m.node);
  }
}

using supervisor::raise_obstacle;

supervisor::raise_plan plan_of_pending_raise(const cluster::state& s, stamp now) {
  if (supervisor::obstacle_to_raise(s, stamp::max()) != raise_obstacle::none) return {};
  return supervisor::plan_raise(s, now);
}

void add_level_findings(std::vector<finding>& out, const cluster::state& s, stamp now,
                        const supervisor::raise_plan& plan) {
  if (s.constitution().level >= known_level) return;
  if (supervisor::is_level_held(s))
    return add(out, {.kind = finding_kind::level_held, .count = s.constitution().level});
  finding f{.kind = finding_kind::level_raise_pending, .count = known_level};
  switch (supervisor::obstacle_to_raise(s, now)) {
  case raise_obstacle::not_upgraded:
  case raise_obstacle::held: return;
  case raise_obstacle::too_early:
    if (const auto due = supervisor::stored_raise_time(s))
      f.time = span_within(now, *due, {}, std::chrono::duration_cast<stamp::duration>(std::chrono::years{1}));
    break;
  case raise_obstacle::node_offline:
    f.kind = finding_kind::level_raise_blocked;
    f.nodes = supervisor::offline_nodes(s);
    break;
  case raise_obstacle::maintenance: f.cause = "all maintenance has ended"; break;
  case raise_obstacle::operation: f.cause = "all operations have ended"; break;
  case raise_obstacle::none:
    if (!plan.first_step.empty()) f.kind = finding_kind::level_raise_disruptive;
    f.cause = plan.is_busy ? "no action is pending" : plan.first_step;
    break;
  }
  add(out, std::move(f));
}

} // namespace troupe::console
