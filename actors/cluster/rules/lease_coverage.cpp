#include "actors/cluster/rules/lease_coverage.hpp"

#include "actors/cluster/holdings.hpp"

#include <algorithm>

namespace troupe::cluster {

namespace {

// The holders that accept a watchdog's proof, on the current boot of each node that has a lease.
std::map<node_name, std::vector<holder_key>> guarded_holders(const state& s) {
  std::map<node_name, std::vector<holder_key>> by_node;
  definition_key last; // the holders of a resource are adjacent, and mostly share one definition
  bool accepts = false;
  for (const auto& [key, found] : s.all<holder_key>()) {
    if (last.resource != key.resource || last.defined_at != found.value.definition) {
      last = {key.resource, found.value.definition};
      const auto* d = s.find(last);
      accepts = d != nullptr && d->value.accepts.contains(config::proof_kind::watchdog);
    }
    if (!accepts || s.find(lease_key{key.node}) == nullptr) continue;
    if (key.boot == member_of(s, key.node)->boot) by_node[key.node].push_back(key);
  }
  return by_node;
}

bool lease_covers_all(const state& s, const node_name& node, const std::vector<holder_key>& holders) {
  auto seen = s.find(lease_key{node})->value.seen;
  return std::ranges::all_of(holders, [&](const holder_key& key) { return s.version_of(key) <= seen; });
}

// Such a target has rebooted and may run the resource now. Its old lease proves nothing.
std::vector<node_name> targets_reached_after_expiry(const state& s, const command::report& r) {
  std::vector<node_name> targets;
  for (const auto& item : r.items) {
    const auto* done = std::get_if<command::act_done>(&item);
    if (done == nullptr || done->end != command::act_end::ok) continue;
    auto target = arrival_of(s, done->resource);
    const auto* l = target && target->node != r.node ? s.find(lease_key{target->node}) : nullptr;
    if (l != nullptr && l->value.seen != log_index{} && l->value.renewed + l->value.lasts <= s.now())
      targets.push_back(target->node);
  }
  return targets;
}

} // namespace

lease_coverage::lease_coverage(const state& before, const command::command& c) {
  if (before.all<lease_key>().empty()) return;
  if (std::holds_alternative<command::lease>(c.what)) return;
  covered_ = guarded_holders(before);
  std::erase_if(covered_, [&](const auto& on) { return !lease_covers_all(before, on.first, on.second); });
  if (const auto* r = std::get_if<command::report>(&c.what)) outlived_ = targets_reached_after_expiry(before, *r);
}

void lease_coverage::carry_over(transaction& t) const {
  for (const auto& node : outlived_) t.erase(lease_key{node});
  if (covered_.empty()) return;
  for (const auto& [node, holders] : guarded_holders(t.now())) {
    auto before = covered_.find(node);
    if (before == covered_.end() || lease_covers_all(t.now(), node, holders)) continue;
    auto stays_guarded = [&](const holder_key& key) {
      const auto& open = t.now().find(key)->value.open;
      bool starts = open && open->id == t.at() && open->action == config::action::start;
      return starts || std::ranges::binary_search(before->second, key);
    };
    if (std::ranges::all_of(holders, stays_guarded)) t.update(lease_key{node}, [&](lease& l) { l.seen = t.at(); });
  }
}

} // namespace troupe::cluster
