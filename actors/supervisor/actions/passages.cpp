// How something gets to another node while it runs.
//
// What comes after it has to stop before it does, so it would never find it up on the other node. Unless all of them
// move while they run, too: then they go as a convoy, in the order of their starts, and each runs on where it is until
// its turn. When one fails, the rest is stopped in order. How long anybody waits: standstill.hpp.
#include "actors/supervisor/actions/situation.hpp"
#include "messages/actions.hpp"

#include <algorithm>

namespace troupe::supervisor {

// A resource that is ordered after `r`, directly or not, is wanted and runs nowhere.
static bool has_stopped_dependent(const situation& sees, const resource_name& r) {
  std::set<resource_name> seen{r};
  for (std::vector open{r}; !open.empty();) {
    const auto ahead = std::move(open.back());
    open.pop_back();
    for (const auto& e : sees.known().successors(ahead)) {
      if (!e.mandatory || !seen.insert(e.other).second) continue;
      if (!sees.places(e.other).empty() && !cluster::is_held(sees.state(), e.other)) return true;
      open.push_back(e.other);
    }
  }
  return false;
}

std::optional<node_name> situation::bound_for(const command::cell& at) const {
  const auto& r = at.resource;
  const auto& to = places(r);
  const auto* h = holder(r, at.node);
  if (!h || h->open || to.size() != 1 || holder(r, to[0].node)) return {};
  if (!cluster::can_migrate(s_, {r, 0, at.node, cluster::member_of(s_, at.node)->boot})) return {};
  if (is_shot(r) || !managed(r, at.node) || node_waits(at) || cluster::may_be_active(s_, r).active != 1) return {};
  // Repeating a migration that has failed would keep its dependents down for as long as it fails.
  const auto* past = s_.has(feature::kept_guests) ? s_.find(cluster::failure_key{r, to[0].node}) : nullptr;
  if (past != nullptr && past->value.failed_starts > 0 && has_stopped_dependent(*this, r)) return {};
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

std::optional<wait> situation::convoy_waits(const command::cell& at, const node_name& to) {
  if (auto w = arrival_waits(at.resource, to)) return w;
  if (auto w = going_waits(at, false)) return w;
  std::set<resource_name> seen{at.resource};
  for (std::vector open{at}; !open.empty();) {
    auto ahead = std::move(open.back());
    open.pop_back();
    if (auto other = indirect_dependent(ahead))
      for (const auto& n : held_on(*other))
        if (!bound_for({*other, 0, n})) return wait{at, hold::ordered_stop, *other, {}};
    for (const auto& e : known_.successors(ahead.resource)) {
      if (!binds_both_ways(e)) continue;
      auto nodes = held_on(e.other);
      // As for a stop: no order binds who is left alone, and an optional one nobody who stays where it is.
      std::erase_if(nodes, [&](const node_name& n) {
        return holder(e.other, n) == nullptr || !managed(e.other, n) || (!e.mandatory && stays(e.other, n));
      });
      if (nodes.empty() || !seen.insert(e.other).second) continue;
      for (const auto& n : nodes) {
        if (!bound_for({e.other, 0, n})) return wait{at, hold::ordered_stop, e.other, {}};
        open.push_back({e.other, 0, n});
      }
    }
  }
  return std::nullopt;
}

std::set<command::cell> situation::obstructed_by(const command::cell& at) {
  std::set<command::cell> found;
  for (std::vector open{at}; !open.empty();) {
    auto behind = std::move(open.back());
    open.pop_back();
    for (const auto& e : known_.predecessors(behind.resource)) {
      bool needed = e.mandatory && e.choice == 0 && e.then_action == config::action::start && binds_both_ways(e);
      if (!needed || keeps_up(e, behind.node)) continue;
      auto nodes = held_on(e.other);
      for (const auto& p : places(e.other)) nodes.push_back(p.node);
      for (const auto& n : e.same_node ? std::vector{behind.node} : nodes)
        if (found.insert({e.other, 0, n}).second && holder(e.other, n)) open.push_back({e.other, 0, n});
    }
  }
  return found;
}

} // namespace troupe::supervisor
