// What an act waits for beside the orders of starts and stops: its turn among what is serial, capacity on its node, and
// for a machine the services of its guest. Each waits only for what is under way or due, so none makes a circle.
#include "actors/cluster/guests.hpp"
#include "actors/supervisor/actions/situation.hpp"

#include <algorithm>

namespace troupe::supervisor {

std::optional<wait> situation::serial_waits(const command::cell& at) {
  for (const auto& [other, goes_first] : known_.serial(at.resource)) {
    bool busy = false;
    for (const auto& n : held_on(other)) {
      const auto* h = holder(other, n);
      bool under_way = h != nullptr && (h->open || cluster::arrives(*h)) && cluster::acting_session(s_, n);
      busy = busy || under_way || (goes_first && goes_now(other, n));
    }
    for (const auto& p : places(other))
      busy = busy || (goes_first && holder(other, p.node) == nullptr && comes_now(other, p.node));
    if (busy) return wait{at, hold::serial, other, {}};
  }
  return std::nullopt;
}

// Usually only a resource that has yet to leave is in the way. After a change of `capacity` or `uses`, the assignments
// themselves may exceed the capacity until the next placement is committed.
std::optional<wait> situation::capacity_waits(const command::cell& at) const {
  auto uses_of = [&](const resource_name& r, log_index defined_at) -> const config::amounts& {
    static const config::amounts nothing;
    const auto* d = cluster::definition_of(s_, r, defined_at);
    return d != nullptr ? d->uses : nothing;
  };
  const auto& need = uses_of(at.resource, {});
  if (need.empty()) return std::nullopt;
  if (!loads_) {
    auto& all = loads_.emplace();
    auto add = [&](const node_name& n, const config::amounts& uses) {
      for (const auto& [kind, amount] : uses) all[n].used[kind] += amount;
    };
    for (const auto& [key, a] : s_.all<cluster::assignment_key>())
      for (const auto& p : a.value.places) {
        const auto& uses = uses_of(key.resource, {});
        add(p.node, uses);
        if (!uses.empty()) all[p.node].assigned.push_back(key.resource);
      }
    for (const auto& [key, h] : s_.all<cluster::holder_key>()) {
      const auto& uses = uses_of(key.resource, h.value.definition);
      if (uses.empty() || place(key.resource, key.node) != nullptr) continue;
      add(key.node, uses);
      all[key.node].leaving = key.resource;
    }
  }
  auto& there = (*loads_)[at.node];
  const auto* n = config::find_node(s_.config().value, at.node);
  auto other = there.leaving;
  for (const auto& r : there.assigned)
    if (other.empty() && r != at.resource) other = r;
  if (other.empty() || n == nullptr) return std::nullopt;
  bool fits = std::ranges::all_of(need, [&](const auto& one) {
    auto has = n->capacity.find(one.first);
    return one.second == 0 || there.used[one.first] <= (has == n->capacity.end() ? 0 : has->second);
  });
  return fits ? std::nullopt : std::optional(wait{at, hold::no_room, other, {}});
}

bool situation::is_shot(const resource_name& r) const {
  const auto& guest = known_.guest_in(r);
  return !guest.empty() && cluster::machine_is_to_be_shot(s_, guest);
}

// Not for what cannot be stopped there, nor for a guest that cannot be told.
std::optional<wait> situation::guest_waits(const command::cell& at) const {
  const auto& guest = known_.guest_in(at.resource);
  if (guest.empty() || is_shot(at.resource) || !cluster::acting_session(s_, guest)) return std::nullopt;
  if (!cluster::is_to_be_emptied(s_, *config::find_node(s_.config().value, guest))) return std::nullopt;
  std::optional<wait> first;
  cluster::for_each_holder_on(s_, guest, [&](const cluster::holder_key& key, const cluster::holder& h) {
    bool can_stop = managed(key.resource, guest) && !std::holds_alternative<cluster::stop_failed>(h.now);
    if (!first && can_stop && holder(key.resource, guest) != nullptr)
      first = wait{at, hold::guest_in_use, key.resource, guest};
  });
  return first;
}

} // namespace troupe::supervisor
