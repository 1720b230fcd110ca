// What a watchdog proves. A node whose watchdog is armed renews its lease, and feeds the watchdog only when the log has
// taken that in time (actors/watchdog). So when the lease is over, what the node held has been stopped, or its machine
// was reset.
//
// That frees what accepts 'watchdog' by name, and says nothing else of the machine: it may live, having stopped these
// in time. So it stays lost, everything else there waits for a stronger proof, and no vote hangs on it.
//
// A lease covers the holders whose version is at most `seen`; lease_coverage.hpp says when the kernel advances that
// index. A lease with `seen` 0 covers nothing, and so withdraws the previous one.
#include "actors/cluster/holdings.hpp"
#include "actors/cluster/rules/rules.hpp"

namespace troupe::cluster {

// The source of a live migration can still start the resource here, even after a reset.
static bool may_still_land(const state& s, const holder_key& key, const holder& h) {
  if (!arrives(h)) return false;
  return any_holder_of(s, key.resource, [&](const holder_key& other, const holder& source) {
    return other.node != key.node && source.open;
  });
}

std::vector<holder_key> leased_by(const state& s, const node_name& node) {
  std::vector<holder_key> out;
  const auto* answers = s.find(lease_key{node});
  const auto* m = member_of(s, node);
  if (answers == nullptr || m == nullptr || m->session != answers->value.session) return out;
  for (const auto& [key, found] : s.all<holder_key>()) {
    if (key.node != node || key.boot != m->boot || found.version > answers->value.seen) continue;
    if (may_still_land(s, key, found.value)) continue;
    const auto* d = s.find(definition_key{key.resource, found.value.definition});
    if (d != nullptr && d->value.accepts.contains(config::proof_kind::watchdog)) out.push_back(key);
  }
  return out;
}

std::optional<stamp> watchdog_proves_at(const state& s, const node_name& node) {
  const auto* m = member_of(s, node);
  if (m == nullptr) return std::nullopt;
  bool suspected = std::holds_alternative<under_suspicion>(m->here);
  if (!(suspected || std::holds_alternative<lost>(m->here)) || leased_by(s, node).empty()) return std::nullopt;
  const auto& its = s.find(lease_key{node})->value;
  return its.renewed + its.lasts;
}

namespace rules {

refusal check(const state& s, const provenance& from, const command::lease& c) {
  const auto* m = member_of(s, c.node);
  if (m == nullptr) return refusal::unknown_node;
  if (from.by.node != c.node) return refusal::not_its_own;
  if (m->session != c.session) return refusal::stale_session;
  if (!std::holds_alternative<joined>(m->here)) return refusal::not_joined;
  bool possible = c.seen <= s.index() && c.lasts.count() > 0 && c.lasts <= command::max_lease;
  return possible ? refusal::none : refusal::too_large;
}

void effect(transaction& t, const provenance&, const command::lease& c) {
  auto seen = c.seen;
  const auto* before = t.now().find(lease_key{c.node});
  if (before != nullptr && seen != log_index{})
    seen = std::max(seen, before->value.seen); // the kernel may have advanced it while this renewal was under way
  t.put(lease_key{c.node}, {c.session, seen, t.now().now(), c.lasts});
}

refusal check_watchdog(const state& s, const command::fence_proof& c) {
  auto from = watchdog_proves_at(s, c.target);
  if (c.boot != member_of(s, c.target)->boot) return refusal::boot_gone;
  return from && *from <= s.now() ? refusal::none : refusal::proof_not_accepted;
}

void free_leased(transaction& t, const node_name& node) {
  // A suspicion can be lifted without a probe. From now on the node must rejoin instead.
  if (const auto* suspect = std::get_if<under_suspicion>(&member_of(t.now(), node)->here))
    mark_lost(t, node, lost{suspect->since, suspect->evidence, true});
  for (const auto& key : leased_by(t.now(), node)) {
    free_by_proof(t, key);
    note_untold(t, key.resource, node);
  }
}

} // namespace rules
} // namespace troupe::cluster
