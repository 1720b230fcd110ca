// The order of actions when a resource replaces a retired instance (replacements.hpp):
//   1. The replacement is probed. The probe may find the retired instance and report it under the new name: an alias.
//   2. If the old resource was removed, it has no constraints any more. So the replacement's dependents stop, then the
//      alias. If the old resource is still configured, its own constraints apply, and the kernel probes the alias
//      again.
//   3. The retired instance stops.
//   4. The replacement starts.
// No probe waits for an action, and cluster::former_orders omits the orders that would lead from step 2 back to the
// removed resource, so these waits cannot form a cycle.
#include "actors/supervisor/actions/situation.hpp"

namespace troupe::supervisor {

const replacements& situation::replaced() {
  if (context_.replaced == nullptr) context_.replaced = std::make_shared<const replacements>(s_);
  return *context_.replaced;
}

const std::multimap<node_name, resource_name>& situation::retired_in(std::size_t handover) {
  auto [found, fresh] = retired_.try_emplace(handover);
  auto& instances = found->second;
  if (!fresh || context_.plants.ignores_replacements) return instances;
  for (const auto& old : replaced().at(handover).from)
    cluster::for_each_holder_of(s_, old.resource, [&](const cluster::holder_key& key, const cluster::holder& h) {
      if (h.definition == old.defined_at) instances.emplace(key.node, key.resource);
    });
  return instances;
}

std::optional<wait> situation::replacement_waits(const command::cell& at) {
  for (auto handover : replaced().to(at.resource))
    for (const auto& [node, old] : retired_in(handover))
      if (old != at.resource) return wait{at, hold::replaces, old, node};
  return std::nullopt;
}

situation::alias situation::alias_on(const resource_name& r, const node_name& n) {
  const auto& handovers = replaced().to(r);
  const auto* h = handovers.empty() ? nullptr : holder(r, n);
  if (h == nullptr || outdated(r, *h)) return alias::none;
  // After a rename is rolled back, the instance that the cluster started under the first name is the alias.
  if (!h->found && h->definition == cluster::standing_of(s_, r)->defined_at) return alias::none;
  auto kind = alias::none;
  for (auto handover : handovers)
    for (auto [old, end] = retired_in(handover).equal_range(n); old != end; ++old) {
      if (old->second == r || holder(old->second, n) == nullptr) continue;
      if (cluster::standing_of(s_, old->second) == nullptr && managed(old->second, n)) return alias::of_removed;
      kind = alias::of_changed;
    }
  return kind;
}

std::optional<wait> situation::handover_waits(std::size_t handover, const node_name& n, bool removed) {
  for (const auto& r : replaced().at(handover).to) {
    if (cluster::not_inventoried(s_, r, n)) return wait{{}, hold::not_probed, r, n};
    if (!removed) continue;
    if (auto node = probing_node(s_, r)) return wait{{}, hold::not_probed, r, *node};
    if (alias_on(r, n) == alias::of_removed) return wait{{}, hold::ordered_stop, r, {}};
    if (auto w = bereft_waits({r, 0, n}, config::action::start)) return w;
  }
  return std::nullopt;
}

std::optional<wait> situation::retirement_waits(const command::cell& at, const cluster::holder& h) {
  const auto& handovers = replaced().from(at.resource);
  if (handovers.empty() || context_.plants.ignores_replacements) return std::nullopt;
  if (std::holds_alternative<cluster::stop_failed>(h.now)) return std::nullopt; // a delayed retry leads to fencing
  bool removed = cluster::standing_of(s_, at.resource) == nullptr;
  if (!removed && !outdated(at.resource, h)) return std::nullopt;
  for (auto handover : handovers) {
    auto [known, fresh] = handover_delays_.try_emplace({handover, at.node, removed});
    if (fresh) known->second = handover_waits(handover, at.node, removed);
    if (const auto& w = known->second) return wait{at, w->why, w->resource, w->other};
  }
  return std::nullopt;
}

} // namespace troupe::supervisor
