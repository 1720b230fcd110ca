// How something gets to another node while it runs.
//
// What comes after it has to stop before it does, so it would never find it up on the other node. Unless all of them
// move while they run, too: then they go as a convoy, in the order of their starts, and each runs on where it is until
// its turn. They wait only for a migration that is under way or due now, so that no two wait for each other. When that
// fails, the rest is stopped in order.
#include "actors/supervisor/situation.hpp"
#include "messages/actions.hpp"

#include <algorithm>

namespace troupe::supervisor {

std::optional<node_name> situation::bound_for(const command::cell& at) const {
  const auto& r = at.resource;
  const auto& to = places(r);
  const auto* h = holder(r, at.node);
  if (!h || h->open || to.size() != 1 || holder(r, to[0].node) || s_.constitution().level < level_of_kinds) return {};
  if (!cluster::can_migrate(s_, {r, 0, at.node, cluster::member_of(s_, at.node)->boot})) return {};
  if (is_shot(r) || !managed(r, at.node) || node_waits(at) || cluster::may_be_active(s_, r).active != 1) return {};
  return to[0].node;
}

bool situation::is_migrating(const resource_name& r) const {
  auto to = cluster::arrival_of(s_, r);
  if (!to || !place(r, to->node)) return false;
  return std::ranges::all_of(held_on(r), [&](const node_name& n) {
    const auto* h = holder(r, n);
    return h && cluster::acting_session(s_, n) && (n == to->node || h->open);
  });
}

// Calls `found` for each that is held, and to which such orders of starts lead that bind stops too, until it says yes.
// An optional order binds nobody who stays where it is.
template <class Edges, class Found>
static bool any_along(situation& sees, const resource_name& from, Edges edges, Found found) {
  std::set<resource_name> seen{from};
  for (std::vector open{from}; !open.empty();) {
    auto at = std::move(open.back());
    open.pop_back();
    for (const edge& e : (sees.known().*edges)(at)) {
      bool binds = e.symmetrical && brings_up(e.first_action) && brings_up(e.then_action);
      if (!binds) continue;
      auto nodes = sees.held_on(e.other);
      if (!e.mandatory) std::erase_if(nodes, [&](const node_name& n) { return sees.stays(e.other, n); });
      if (nodes.empty() || !seen.insert(e.other).second) continue;
      if (std::ranges::any_of(nodes, [&](const node_name& n) { return found(command::cell{e.other, 0, n}); }))
        return true;
      open.push_back(e.other);
    }
  }
  return false;
}

bool situation::leads_convoy(const command::cell& at) {
  auto to = bound_for(at);
  if (!to || arrival_waits(at.resource, *to) || going_waits(at, false) || guest_waits(at) || serial_waits(at))
    return false;
  return !any_along(*this, at.resource, &ordering::successors, [&](const command::cell& c) { return !bound_for(c); });
}

situation::passage situation::passage_of(const command::cell& at) {
  auto to = bound_for(at);
  if (!to) return {};
  auto w = arrival_waits(at.resource, *to);
  if (!w) return {to, {}};
  auto goes_ahead = [&](const command::cell& c) { return is_migrating(c.resource) || leads_convoy(c); };
  bool soon = passes_soon(*w) || any_along(*this, at.resource, &ordering::predecessors, goes_ahead);
  return soon ? passage{{}, w} : passage{};
}

} // namespace troupe::supervisor
