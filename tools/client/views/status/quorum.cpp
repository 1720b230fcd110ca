#include "tools/client/views/status/quorum.hpp"

#include "tools/client/views/status/finders.hpp"
#include "tools/client/views/status/survival.hpp"

#include <algorithm>
#include <set>

namespace troupe::cli {

namespace quorum_detail {

using console::presence;

constexpr duration longest_first_election = std::chrono::seconds{10};
constexpr duration longest_election = std::chrono::seconds{2};

bool is_first_election(const console::node_status& s) {
  return s.unled.value_or(duration{}) < longest_first_election &&
         std::ranges::all_of(s.cluster->members, [](const auto& m) { return m.here == presence::never_seen; });
}

bool has_vote(const console::node_status& s, const console::voter_line& v) {
  if (v.as == console::standing::learner) return false;
  if (s.replica.leader.empty()) return is_reachable(s, v.node);
  const auto m = std::ranges::find(s.cluster->members, v.node, &console::member_line::node);
  const auto is_stalled = [&](const console::finding& f) { return f.node == v.node && is_stall(f.kind); };
  return m != s.cluster->members.end() && (m->here == presence::joined || is_joining(s, *m)) &&
         std::ranges::none_of(s.findings, is_stalled);
}

} // namespace quorum_detail

bool is_reachable(const console::node_status& s, const node_name& node) {
  // A daemon that hangs keeps its TCP connection, so only datagrams count.
  return node == s.node || std::ranges::any_of(s.links, [&](const auto& l) { return l.peer == node && l.datagrams; });
}

bool is_joining(const console::node_status& s, const console::member_line& m) {
  return m.here == console::presence::never_seen && (is_reachable(s, m.node) || quorum_detail::is_first_election(s));
}

quorum_view quorum_of(const console::node_status& s) {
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
  else if (s.replica.as == console::part::none || is_first_election(s))
    out.state = quorum_state::starting;
  else if (out.votes >= out.needed && s.unled && *s.unled < longest_election)
    out.state = quorum_state::electing;
  return out;
}

console::node_status without_stale_reports(console::node_status s) {
  using console::phase, console::presence;
  if (!s.cluster) return s;
  const auto quorum = quorum_of(s).state;
  std::set<node_name> stale;
  for (const auto& m : s.cluster->members) {
    const bool trusted = m.here == presence::joined || m.here == presence::detached;
    if (!trusted || (quorum != quorum_state::yes && !is_reachable(s, m.node))) stale.insert(m.node);
  }
  std::set<resource_name> affected;
  for (auto& h : s.cluster->holders) {
    if (!stale.contains(h.node) || (h.now != phase::running && h.now != phase::starting)) continue;
    h.now = phase::unknown;
    affected.insert(h.resource);
  }
  for (auto& line : s.cluster->services)
    if (line.now == console::service_state::good && affected.contains(line.resource))
      line.now = console::service_state::waits;
  return s;
}

} // namespace troupe::cli
