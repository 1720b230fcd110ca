#include "actors/supervisor/node_loss/unclean_holders.hpp"

#include "actors/cluster/holdings.hpp"

namespace troupe::supervisor {

void unclean_holders::begin(const cluster::state& s) {
  keys_.clear();
  dead_up_to_.clear();
  for (const auto& [key, m] : s.all<cluster::member_key>())
    if (m.value.dead_up_to) dead_up_to_.emplace(key.node, *m.value.dead_up_to);
  for (const auto& [key, h] : s.all<cluster::holder_key>())
    if (is_unclean(key, h.value)) keys_.insert(key);
}

bool unclean_holders::is_unclean(const cluster::holder_key& key, const cluster::holder& h) const {
  const auto dead = dead_up_to_.find(key.node);
  return cluster::needs_death(h) || (dead != dead_up_to_.end() && key.boot <= dead->second);
}

void unclean_holders::note(const cluster::state& s, const cluster::delta& changed) {
  for (const auto& one : changed.changes) {
    if (const auto* m = std::get_if<cluster::row_change<cluster::member_key>>(&one)) {
      const auto known = dead_up_to_.find(m->key.node);
      const bool was_dead = known != dead_up_to_.end();
      const bool is_dead = m->now && m->now->value.dead_up_to;
      if (was_dead != is_dead || (is_dead && known->second != *m->now->value.dead_up_to)) return begin(s);
    } else if (const auto* h = std::get_if<cluster::row_change<cluster::holder_key>>(&one)) {
      if (h->now && is_unclean(h->key, h->now->value))
        keys_.insert(h->key);
      else
        keys_.erase(h->key);
    }
  }
}

} // namespace troupe::supervisor
