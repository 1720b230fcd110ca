// Colocations that run in a circle. Somebody is placed before what he depends on, and that then keeps to him as far as
// it can (colocation.cpp). Where it cannot, a colocation that binds is torn, though the circle may have a mere wish in
// it. The next run is told who was torn from his dependent: while he is being placed, such a wish gives way.
//
// Rejected: to let wishes give way from the start. Most circles can be kept whole, and then the wish counts, too.
#include "actors/scheduler/engine/placer.hpp"

#include <algorithm>

namespace troupe::scheduler {

unit_id placer::top_of(unit_id u) const {
  while (f_.units[u].parent.valid()) u = f_.units[u].parent;
  return u;
}

void placer::find_who_hangs_on(const std::set<unit_id>& primaries) {
  if (primaries.empty()) return;
  std::multimap<unit_id, unit_id> dependents;
  for (const auto& c : out_.colocations)
    if (c.weight >= score::limit || c.weight <= -score::limit)
      dependents.emplace(top_of(c.primary), top_of(c.dependent));
  for (auto first : primaries)
    for (std::vector<unit_id> next{first}; !next.empty();) {
      auto [from, to] = dependents.equal_range(next.back());
      next.pop_back();
      for (; from != to; ++from)
        if (hangs_on_[from->second].insert(first).second) next.push_back(from->second);
    }
}

bool placer::gives_way(const unit_colocation& c) const {
  if (c.weight >= score::limit || c.weight <= -score::limit) return false;
  auto found = hangs_on_.find(top_of(c.primary));
  return found != hangs_on_.end() && std::ranges::any_of(found->second, [&](auto u) { return busy_[u.at()]; });
}

// Instances of a clone are in many places, and say nothing of it as a whole.
void placer::find_torn() {
  for (const auto& c : overtaken_) {
    auto top = top_of(c.primary);
    if (f_.units[top].kind != resource_kind::primitive && f_.units[top].kind != resource_kind::group) continue;
    auto here = location(c.dependent, false), there = location(c.primary, false);
    if (!here.valid()) continue;
    bool together = there.valid() && attribute_of(here, c.node_attribute) == attribute_of(there, c.node_attribute);
    if (together != (c.weight > 0)) out_.torn.insert(top);
  }
}

} // namespace troupe::scheduler
