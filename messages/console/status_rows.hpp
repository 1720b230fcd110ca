// Lookups in a status, and quorum as the answering node sees it. The daemon and its clients share these. Pure.
#pragma once

#include "messages/console/console.hpp"
#include "messages/findings/queries.hpp"

#include <algorithm>

namespace troupe::console {

// Every crash or restart of a peer causes a few such rejections.
[[nodiscard]] bool is_routine(const refused_line& r);

[[nodiscard]] inline const directive_line* find_directive(const cluster_status& c, command::directive_kind kind,
                                                          const std::string& subject) {
  const auto found =
      std::ranges::find_if(c.directives, [&](const auto& d) { return d.kind == kind && d.subject == subject; });
  return found == c.directives.end() ? nullptr : &*found;
}

[[nodiscard]] inline bool has_presence(const cluster_status& c, const node_name& node, presence p) {
  return std::ranges::any_of(c.members, [&](const auto& m) { return m.node == node && m.here == p; });
}

[[nodiscard]] inline bool is_named(const service_line& s, const std::string& name) {
  return !name.empty() && (s.resource.text == name || s.group == name);
}
[[nodiscard]] inline bool is_named(const member_line& m, const std::string& name) {
  return !name.empty() && (m.node.text == name || m.site == name);
}

// The row of an instance that is `serving` (actors/cluster/instance_state.hpp), if its node is online.
[[nodiscard]] inline bool serves(const holder_line& h) {
  return h.now == phase::running && !h.open && !h.unready;
}

// Holders come sorted by resource.
template <class Visit>
void for_each_holder(const cluster_status& c, const resource_name& r, Visit visit) {
  auto [first, last] = std::equal_range(c.holders.begin(), c.holders.end(), holder_line{.resource = r},
                                        [](auto& a, auto& b) { return a.resource < b.resource; });
  for (; first != last; ++first) visit(*first);
}

// Something may still run on this node, or waits for a proof of its death.
inline bool is_waited_for(const cluster_status& c, const node_name& node) {
  return std::ranges::any_of(c.holders, [&](const holder_line& h) { return h.node == node && !h.pair_failover; }) ||
         std::ranges::count(c.proofs, node, &proof_line::node) > 0;
}

[[nodiscard]] inline std::vector<resource_name> pair_addresses_in(const cluster_status& c) {
  std::vector<resource_name> out;
  for (const auto& s : c.services)
    if (s.pair_failover) out.push_back(s.resource);
  return out;
}

// An operator has requested it, or something waits for it. The record of a failed attempt outlasts both.
inline bool needs_fencing(const cluster_status& c, const node_name& node) {
  return find_directive(c, command::directive_kind::fence, node.text) != nullptr ||
         std::ranges::count(c.proofs, node, &proof_line::node) > 0;
}

inline bool awaits_fencing(const cluster_status& c, const node_name& node) {
  const auto goes_on = [&](const attempt_line& a) {
    return a.target == node && !(a.failed && has_presence(c, node, presence::joined));
  };
  return find_directive(c, command::directive_kind::fence, node.text) != nullptr ||
         (needs_fencing(c, node) && std::ranges::any_of(c.attempts, goes_on));
}

// It has the phase of a failed stop because of its on-fail setting, although no stop was tried.
inline bool is_blocked_by_on_fail(const cluster_status& c, const holder_line& h) {
  return std::ranges::any_of(c.waits, [&](auto& w) {
    return w.resource == h.resource && w.node == h.node && w.why == wait_reason::not_touched;
  });
}

[[nodiscard]] inline bool is_at_rest(const service_line& s) {
  return s.now == service_state::good || s.now == service_state::stopped;
}

enum class quorum_state : std::uint8_t {
  yes,
  starting, // the first election, or the journal is still being read
  electing, // enough voters answer, and the leader has been missing only briefly
  no,
};

struct quorum_view {
  quorum_state state = quorum_state::no;
  std::uint32_t votes = 0, needed = 0, total = 0;
  std::vector<node_name> missing{}; // voters that are not counted
};

[[nodiscard]] bool is_present_voter(const cluster_status& c, const member_line& m);
// A majority, or half of the voters if the others could be fenced.
[[nodiscard]] std::size_t voters_needed(const cluster_status& c);

// These need a status with a cluster.
[[nodiscard]] quorum_view quorum_of(const node_status& s);
[[nodiscard]] bool is_reachable(const node_status& s, const node_name& node);
// It has never joined, but is about to.
[[nodiscard]] bool is_joining(const node_status& s, const member_line& m);

// The log keeps the last report of a node until the node is fenced. This marks such instances as unknown: those on
// lost or suspected nodes and, without quorum, those on unreachable nodes. Every view starts from the result.
[[nodiscard]] node_status without_stale_reports(node_status s);

// It has a leader, has joined, and has applied all entries that it knows of.
[[nodiscard]] settle_verdict assess_quorum(const node_status& s);

[[nodiscard]] std::string why_no_cluster(const node_status& s); // for a status without a cluster
[[nodiscard]] bool has_only_notices(const std::vector<problem>& all);
[[nodiscard]] std::vector<finding> flattened(std::vector<problem> all); // each cause, then its consequences
[[nodiscard]] std::vector<finding> policy_findings(config::fencing_policy policy, bool fails_over_by_lease);

} // namespace troupe::console
