#include "actors/cluster/outages/outage_book.hpp"

#include "actors/cluster/calendars.hpp"

#include <algorithm>

namespace troupe::cluster::outage_rules {

stamp date_for(const state& s, const outages::record& o, stamp cluster_time) {
  return std::max(date_of(s, cluster_time), o.opened + span(o.opened_at, cluster_time));
}

void keep_present_dates(transaction& t) {
  const auto& s = t.now();
  outage_book book(t);
  for (const auto* ongoing : book.ongoing()) {
    auto& o = book.edit(ongoing->id);
    o.opened = date_for(s, o, s.now());
    o.opened_at = s.now();
  }
  book.commit();
}

const outages::record* outage_book::find(std::uint64_t id) const {
  if (const auto own = edited_.find(id); own != edited_.end()) return &own->second;
  const auto* stored = t_.now().find(outage_key{id});
  return stored != nullptr ? &stored->value : nullptr;
}

std::vector<const outages::record*> outage_book::ongoing() const {
  std::vector<const outages::record*> out;
  for (const auto& [key, stored] : t_.now().all<outage_key>())
    if (!stored.value.is_over() && !edited_.contains(key.id)) out.push_back(&stored.value);
  for (const auto& [id, own] : edited_)
    if (!own.is_over()) out.push_back(&own);
  std::ranges::sort(out, std::greater{}, &outages::record::id);
  return out;
}

outages::record& outage_book::edit(std::uint64_t id) {
  const auto* found = find(id);
  TROUPE_ASSERT(found, "an outage is kept while a resource is down in it");
  return edited_.try_emplace(id, *found).first->second;
}

outages::record& outage_book::add(outages::cause why) {
  const auto& s = t_.now();
  const auto& stored = s.all<outage_key>();
  const auto id =
      1 + std::max(stored.empty() ? 0 : stored.rbegin()->first.id, edited_.empty() ? 0 : edited_.rbegin()->first);
  const auto today = date_of(s, s.now());
  return edited_[id] = {.id = id,
                        .entry = t_.at(),
                        .why = std::move(why),
                        .began = today,
                        .changed = today,
                        .opened = today,
                        .opened_at = s.now()};
}

std::vector<outages::record> outage_book::commit() {
  const auto& all = t_.now().all<outage_key>();
  const auto size_before = all.size();
  for (auto& [id, own] : std::exchange(edited_, {})) t_.put(outage_key{id}, std::move(own));
  std::vector<outages::record> dropped;
  if (all.size() == size_before) return dropped;
  std::map<bool, std::size_t> newer; // planned outages displace no unplanned one
  for (auto at = all.rbegin(); at != all.rend(); ++at)
    if (const auto& o = at->second.value; ++newer[o.is_planned()] > outages::max_kept && o.is_over())
      dropped.push_back(o);
  for (const auto& o : dropped) t_.erase(outage_key{o.id});
  return dropped;
}

} // namespace troupe::cluster::outage_rules
