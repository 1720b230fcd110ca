// Findings about the answering node: its quorum, its membership and its links.
#include "actors/console/findings/finders.hpp"
#include "actors/fencing/split_duties.hpp"
#include "conf/timers.hpp"
#include "messages/console/status_rows.hpp"
#include "messages/findings/kinds.hpp"
#include "messages/findings/queries.hpp"
#include "messages/level.hpp"

namespace troupe::console {

namespace local_finder {

constexpr duration rejection_is_current = std::chrono::minutes{1}; // a rejected node retries within seconds

finding lost_quorum(const node_status& s, const quorum_view& q) {
  const auto& c = *s.cluster;
  finding f{.count = q.votes, .votes_needed = q.needed, .votes_total = q.total, .time = s.unled};
  f.resources = pair_addresses_in(c);
  std::vector<node_name> silent, without_journal;
  for (const auto& v : c.voters) {
    if (std::ranges::any_of(s.links, [&](const auto& l) { return l.peer == v.node && !l.datagrams; }))
      silent.push_back(v.node);
    if (v.as == standing::learner) without_journal.push_back(v.node);
  }
  const auto as = [&](finding_kind kind, const std::vector<node_name>& nodes) {
    f.kind = kind;
    f.nodes = nodes;
    return f;
  };
  if (!silent.empty()) {
    const bool even_split = 2 * silent.size() == q.total;
    if (q.total == 1 && !f.resources.empty() && f.resources.size() == c.services.size()) {
      f.node = s.node;
      f.resources.clear();
      for (const auto& h : c.holders)
        if (h.node == s.node && serves(h)) f.resources.push_back(h.resource);
      return as(finding_kind::pair_peer_down, silent);
    }
    // Only a node that has joined since it booted may continue with half of the votes.
    if (q.total == 1 || (even_split && !s.session && s.unproved.empty()))
      return as(finding_kind::quorum_needs_peer, silent);
    if (even_split) {
      const auto& unfenced = s.unproved.empty() ? silent : s.unproved;
      f.node = unfenced.front();
      const auto broken = std::ranges::find_if(s.findings, [&](const finding& each) {
        return each.kind == finding_kind::fence_device_failing ||
               (each.kind == finding_kind::fence_target_failing && std::ranges::count(s.unproved, each.node) > 0);
      });
      if (broken != s.findings.end()) {
        f.device = broken->device;
        f.cause = broken->cause;
      }
      return as(finding_kind::quorum_needs_fencing, unfenced);
    }
  }
  // Voters that were all wiped get the old cluster back from a node without a vote.
  if (without_journal.size() == c.voters.size())
    for (const auto& m : c.members)
      if (std::ranges::count(without_journal, m.node) == 0 && is_reachable(s, m.node)) f.node = m.node;
  if (!without_journal.empty() && 2 * without_journal.size() >= q.total + (s.session ? 1U : 0U))
    return as(finding_kind::quorum_journals_lost, without_journal);
  return as(q.votes < q.needed ? finding_kind::no_quorum : finding_kind::no_leader, q.missing);
}

void add_policy(const cluster_status& c, bool is_half, finding_list& out) {
  const auto exempt = pair_addresses_in(c);
  if (!c.no_quorum || (!exempt.empty() && exempt.size() == c.services.size())) return;
  if (*c.no_quorum == config::no_quorum_policy::freeze) return out.push_back({.kind = finding_kind::no_quorum_freeze});
  if (is_half && c.fencing != config::fencing_policy::off)
    return out.push_back({.kind = finding_kind::no_quorum_half, .time = fencing::serves_without_proof});
  config::cluster limits;
  limits.tolerate = c.limits.tolerate;
  out.push_back(
      {.kind = finding_kind::no_quorum_stop, .resources = exempt, .time = conf::timers_of(limits).no_contact_stop});
}

void add_quorum_risk(const cluster_status& c, quorum_view q, finding_list& out) {
  // The survivor of two nodes holds the only vote.
  if (c.fencing == config::fencing_policy::devices && q.total == 1 && c.members.size() == 2)
    for (const auto& m : c.members)
      if (m.configured && m.here != presence::joined && m.here != presence::never_seen) q.missing = {m.node};
  if (q.missing.empty() || q.votes > q.needed) return;
  auto f = describe({.kind = finding_kind::quorum_at_risk,
                     .node = q.missing.front(),
                     .nodes = q.missing,
                     .count = q.votes,
                     .votes_needed = q.needed,
                     .votes_total = q.total});
  if (q.total == 1 && c.voters.front().node != f.node)
    f.what = "Quorum at risk: " + c.voters.front().node.text + " has the only vote until " + f.node.text + " rejoins";
  out.push_back(std::move(f));
}

void add_quorum(const node_status& s, const quorum_view& q, finding_list& out) {
  switch (q.state) {
  case quorum_state::yes: return add_quorum_risk(*s.cluster, q, out);
  case quorum_state::starting:
    return out.push_back(
        {.kind = s.replica.as == part::none ? finding_kind::journal_loading : finding_kind::cluster_starting});
  case quorum_state::electing: return out.push_back({.kind = finding_kind::leader_election});
  case quorum_state::no:
    out.push_back(lost_quorum(s, q));
    // A node keeps its resources while it reaches a quorum that cannot commit.
    if (q.votes >= q.needed && std::ranges::any_of(s.findings, is_stall, &finding::kind)) return;
    return add_policy(*s.cluster, 2 * q.votes == q.total, out);
  }
}

// A node whose daemon has died stays joined for restart-grace. Until then only the links show it.
void add_silent_peers(const node_status& s, finding_list& out) {
  std::vector<node_name> silent;
  for (const auto& l : s.links)
    if (!l.datagrams && !l.stream) silent.push_back(l.peer);
  if (s.replica.leader.empty() && !silent.empty() && silent.size() == s.links.size())
    return out.push_back({.kind = finding_kind::peers_unreachable, .nodes = silent});
  for (const auto& peer : silent)
    if (s.cluster && has_presence(*s.cluster, peer, presence::joined))
      out.push_back({.kind = finding_kind::node_unreachable, .node = peer});
}

// After a recovery, a rejected node may be one that was given up, even if it has been removed or has a new key.
// The record of an imported recovery may have no list of nodes. Then any node may be one of them.
void add_rejections(const node_status& s, finding_list& out) {
  const auto& c = *s.cluster;
  for (const auto& r : s.refused) {
    if (r.age > rejection_is_current || is_routine(r)) continue;
    const node_name who{r.last_who};
    const auto m = std::ranges::find(c.members, who, &member_line::node);
    const bool member = m != c.members.end();
    const bool given_up = (member && m->given_up) || std::ranges::any_of(c.findings, [&](const finding& f) {
                            return f.kind == finding_kind::cluster_recovered &&
                                   (f.nodes.empty() ? !who.empty() : std::ranges::count(f.nodes, who) > 0);
                          });
    if (member ? m->here == presence::joined : !given_up) continue;
    out.push_back({.kind = given_up || r.kind == rejection_kind::other_cluster ? finding_kind::second_cluster
                                                                               : finding_kind::connection_rejected,
                   .node = who,
                   .cause = r.why + ", from " + r.last_from});
  }
}

// A node learns of new members and keys only from a peer that it knows. Anybody can claim a name, so this is reported
// only while there is no such peer.
void add_newer_members(const node_status& s, finding_list& out) {
  if (std::ranges::any_of(s.links, [](const auto& l) { return l.datagrams || l.stream; })) return;
  finding f{.kind = finding_kind::newer_members_rejected, .node = s.node};
  for (const auto& r : s.refused) {
    const bool is_unknown = r.kind == rejection_kind::unknown_node || r.kind == rejection_kind::wrong_key;
    if (!is_unknown || r.age > rejection_is_current || r.last_who.empty()) continue;
    f.nodes.emplace_back(r.last_who);
    f.cause += (f.cause.empty() ? "" : "; ") + r.why + ", from " + r.last_from;
  }
  if (!f.nodes.empty()) out.push_back(std::move(f));
}

// A node also publishes these for the other nodes. Published ones are not shown twice.
void add_unpublished(const node_status& s, finding_list& out) {
  const auto reported = [&](auto matches) {
    return std::ranges::any_of(s.cluster->findings, matches) || std::ranges::any_of(s.findings, matches);
  };
  const auto has_kind = [&](finding_kind kind) {
    return reported([&](const finding& f) { return f.kind == kind && f.node == s.node; });
  };
  const auto add_once = [&](finding_kind kind, const std::string& cause) {
    if (!cause.empty() && !has_kind(kind)) out.push_back({.kind = kind, .node = s.node, .cause = cause});
  };
  add_once(finding_kind::history_not_written, s.history_trouble);
  add_once(finding_kind::agent_commands_missing, s.agents.no_commands);
}

} // namespace local_finder

void add_local_findings(const node_status& s, finding_list& out) {
  using namespace local_finder;
  if (!s.cluster) {
    if (s.replica.as != part::none) return out.push_back({.kind = finding_kind::status_unavailable});
    out.push_back({.kind = finding_kind::no_cluster});
    return add_silent_peers(s, out);
  }
  const auto quorum = quorum_of(s);
  add_quorum(s, quorum, out);
  if (quorum.state != quorum_state::starting) add_silent_peers(s, out);
  if (!s.cluster->halted.empty())
    out.push_back({.kind = finding_kind::node_halted, .node = s.node, .cause = s.cluster->halted});
  // A lag of one slot is normal, even in an idle cluster: the leader's heartbeat can overtake its latest no-op.
  if (s.replica.newest_known > s.replica.chosen.next())
    out.push_back({.kind = finding_kind::catching_up, .node = s.node});
  if (!s.kept_out.empty())
    out.push_back({.kind = finding_kind::join_blocked, .node = s.node, .cause = s.kept_out});
  else if (!s.session && !has_presence(*s.cluster, s.node, presence::never_seen))
    out.push_back({.kind = finding_kind::node_joining, .node = s.node});
  add_rejections(s, out);
  if (quorum.state == quorum_state::no) add_newer_members(s, out);
  add_unpublished(s, out);
}

finding stall_finding(const consensus::stalled_node& stalled) {
  if (stalled.cause == consensus::stall_cause::replay)
    return describe({.kind = finding_kind::node_replaying, .node = stalled.node});
  const bool disk = stalled.cause == consensus::stall_cause::disk;
  return describe({.kind = disk ? finding_kind::disk_stalled : finding_kind::network_stalled, .node = stalled.node});
}

} // namespace troupe::console
