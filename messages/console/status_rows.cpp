#include "messages/console/status_rows.hpp"

#include "messages/findings/kinds.hpp"
#include "messages/level.hpp"

#include <algorithm>
#include <set>

namespace troupe::console {

namespace quorum_detail {

constexpr duration longest_first_election = std::chrono::seconds{10};
constexpr duration longest_election = std::chrono::seconds{2};

// Of an even number of voters half may go on, once a fence device has proved the others dead.
bool halves_go_on(const cluster_status& c) {
  return c.fencing == config::fencing_policy::devices && c.voters.size() % 2 == 0;
}

bool is_first_election(const node_status& s) {
  return s.unled.value_or(duration{}) < longest_first_election &&
         std::ranges::all_of(s.cluster->members, [](const auto& m) { return m.here == presence::never_seen; });
}

bool has_vote(const node_status& s, const voter_line& v) {
  if (v.as == standing::learner) return false;
  if (s.replica.leader.empty()) return is_reachable(s, v.node);
  const auto m = std::ranges::find(s.cluster->members, v.node, &member_line::node);
  const auto is_stalled = [&](const finding& f) { return f.node == v.node && is_stall(f.kind); };
  return m != s.cluster->members.end() && (m->here == presence::joined || is_joining(s, *m)) &&
         std::ranges::none_of(s.findings, is_stalled);
}

} // namespace quorum_detail

bool is_present_voter(const cluster_status& c, const member_line& m) {
  return m.here == presence::joined && std::ranges::count(c.voters, m.node, &voter_line::node) > 0;
}

std::size_t voters_needed(const cluster_status& c) {
  bool half = quorum_detail::halves_go_on(c) &&
              std::ranges::none_of(c.members, [&](const auto& m) { return m.unprovable && is_present_voter(c, m); });
  return c.voters.size() / 2 + (half ? 0 : 1);
}

bool is_reachable(const node_status& s, const node_name& node) {
  // A daemon that hangs keeps its TCP connection, so only datagrams count.
  return node == s.node || std::ranges::any_of(s.links, [&](const auto& l) { return l.peer == node && l.datagrams; });
}

bool is_joining(const node_status& s, const member_line& m) {
  return m.here == presence::never_seen && (is_reachable(s, m.node) || quorum_detail::is_first_election(s));
}

quorum_view quorum_of(const node_status& s) {
  using namespace quorum_detail;
  quorum_view out;
  for (const auto& v : s.cluster->voters) {
    ++out.total;
    if (has_vote(s, v))
      ++out.votes;
    else
      out.missing.push_back(v.node);
  }
  const bool led = !s.replica.leader.empty();
  out.needed = led ? static_cast<std::uint32_t>(voters_needed(*s.cluster)) : out.total / 2 + 1;
  if (led)
    out.state = quorum_state::yes;
  else if (s.replica.as == part::none || is_first_election(s))
    out.state = quorum_state::starting;
  else if (out.votes >= out.needed && s.unled && *s.unled < longest_election)
    out.state = quorum_state::electing;
  return out;
}

node_status without_stale_reports(node_status s) {
  if (!s.cluster) return s;
  const auto quorum = quorum_of(s).state;
  std::set<node_name> stale;
  for (const auto& m : s.cluster->members) {
    const bool trusted = m.here == presence::joined || m.here == presence::detached;
    if (!trusted || (quorum != quorum_state::yes && !is_reachable(s, m.node))) stale.insert(m.node);
  }
  std::set<resource_name> affected;
  for (auto& h : s.cluster->holders) {
    if (!stale.contains(h.node) || h.observed || (h.now != phase::running && h.now != phase::starting)) continue;
    h.now = phase::unknown;
    affected.insert(h.resource);
  }
  for (auto& line : s.cluster->services)
    if ((line.now == service_state::good && affected.contains(line.resource)) ||
        (line.now == service_state::due && quorum == quorum_state::no)) // no action is scheduled without quorum
      line.now = service_state::waits;
  return s;
}

bool is_routine(const refused_line& r) {
  constexpr std::uint64_t many = 100;
  return r.kind == rejection_kind::stray && r.count < many;
}

settle_verdict assess_quorum(const node_status& s) {
  if (!s.cluster) return {settle_result::pending, why_no_cluster(s)};
  if (!s.cluster->halted.empty()) return {settle_result::blocked, s.node.text + " has halted: " + s.cluster->halted};
  if (s.unled) return {settle_result::pending, s.node.text + " has no quorum"};
  if (!s.session) return {settle_result::pending, s.node.text + " has not joined the cluster"};
  if (s.replica.chosen < s.replica.newest_known) return {settle_result::pending, s.node.text + " is catching up"};
  return {};
}

std::string why_no_cluster(const node_status& s) {
  using enum finding_kind;
  return text_of(describe({.kind = s.replica.as == part::none ? no_cluster : status_unavailable}));
}

bool has_only_notices(const std::vector<problem>& all) {
  return std::ranges::all_of(all, [](const problem& p) { return p.label == urgency::notice; });
}

std::vector<finding> flattened(std::vector<problem> all) {
  std::vector<finding> out;
  for (auto& p : all) {
    out.push_back(std::move(p.cause));
    std::ranges::move(p.consequences, std::back_inserter(out));
  }
  return out;
}

std::vector<finding> policy_findings(config::fencing_policy policy, bool fails_over_by_lease) {
  if (fails_over_by_lease) return {};
  switch (policy) {
  case config::fencing_policy::none: return {{.kind = finding_kind::fencing_not_configured}};
  case config::fencing_policy::off: return {{.kind = finding_kind::fencing_disabled}};
  case config::fencing_policy::devices: break;
  }
  return {};
}

} // namespace troupe::console
