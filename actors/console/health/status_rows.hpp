// Lookups in the lists of a status. Pure.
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

} // namespace troupe::console
