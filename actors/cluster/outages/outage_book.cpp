#include "actors/cluster/outages/outage_book.hpp"

#include "actors/cluster/calendars.hpp"
#include "actors/cluster/outages/onset.hpp"

#include <algorithm>

namespace troupe::cluster::outage_rules {

stamp steady_time(const state& s, stamp cluster_time) {
  const auto* clock = s.find(steady_clock_key{});
  return clock != nullptr ? cluster_time + clock->value.skipped : cluster_time;
}

// After a restart, only dates can tell how long all nodes were off, and the leader's own clock may have been wrong.
static bool relies_on_dates(const state& s) {
  return std::ranges::any_of(s.all<absence_key>(), [](const auto& row) { return row.second.value.is_estimated; }) ||
         std::ranges::any_of(s.all<outage_key>(), [](const auto& row) {
           return !row.second.value.is_over() && row.second.value.doubt == outages::uncertainty::estimated_begin;
         });
}

// Both the dates and a new leader tell how long cluster time has stood still, in either order. It counts once.
void follow_clock(transaction& t, const command::command& c) {
  const auto& s = t.now();
  const auto ahead = span(s.now(), date_of(s, s.now()));
  const auto* stored = s.find(steady_clock_key{});
  auto clock = stored != nullptr ? stored->value : outages::steady_clock{.ahead = ahead};
  if (ahead != clock.ahead) {
    const auto step = std::max(ahead - std::exchange(clock.ahead, ahead), {});
    clock.last_step = step <= longest_age ? step : outages::span{};
    clock.credit = std::min(std::max(clock.credit, {}) - clock.last_step, {});
    if (relies_on_dates(s)) clock.skipped -= std::exchange(clock.credit, {});
  }
  if (const auto* gap = std::get_if<command::quorum_regained>(&c.what)) {
    const bool follows_step = stored != nullptr && stored->version.next() == t.at();
    const auto step = follows_step ? clock.last_step : outages::span{};
    const auto skippable = follows_step ? std::max(-clock.credit, {}) : outages::span{};
    // A leader that has restarted cannot measure the time, and first lets the voters' dates correct the clock.
    clock.skipped += std::max(gap->uncounted - (step - skippable), gap->is_estimated ? skippable : outages::span{});
    clock.credit = std::max(gap->uncounted - step, {});
    clock.last_step = {};
  }
  clock.skipped = std::min(clock.skipped, 1000 * millennium);
  t.put(steady_clock_key{}, clock);
}

stamp date_for(const state& s, const outages::record& o, stamp cluster_time) {
  const auto own = date_in(o, steady_time(s, cluster_time));
  return s.find(steady_clock_key{}) != nullptr ? own : std::max(own, date_of(s, cluster_time));
}

static void update_begin(outages::record& o) {
  const auto& [possible, certain] = o.counted;
  if (possible.empty() || date_in(o, possible.front().from) > o.began) return;
  o.began = date_in(o, possible.front().from);
  const auto latest = certain.empty() ? possible.front().to : std::min(possible.front().to, certain.front().from);
  o.begin_range = std::max(latest - possible.front().from, {});
}

static void keep_newest(outages::downtime& counted) {
  for (auto* all : {&counted.possible, &counted.certain})
    if (all->size() > outages::max_periods) all->erase(all->begin(), all->end() - outages::max_periods);
}

static void set_uncertain(outages::record& o, outages::span next) {
  const bool is_resolved = o.uncertain > outages::span{} && next <= outages::span{};
  if (is_resolved && o.doubt == outages::uncertainty::estimated_begin) o.doubt = {};
  o.uncertain = std::max(next, {});
}

void count(outages::record& o, const outages::downtime& more) {
  auto& [possible, certain] = o.counted;
  const auto added = length_of(without(more.possible, possible));
  possible = united(possible, more.possible);
  const auto proved = without(common(more.certain, possible), certain);
  certain = united(certain, proved);
  o.downtime += added;
  set_uncertain(o, o.uncertain + added - length_of(proved));
  update_begin(o);
  keep_newest(o.counted);
}

void uncount(outages::record& o, const outages::periods& served) {
  auto& [possible, certain] = o.counted;
  const auto removed = common(possible, served);
  if (removed.empty()) return;
  const bool has_begin = date_in(o, possible.front().from) == o.began;
  o.downtime -= length_of(removed);
  set_uncertain(o, o.uncertain - length_of(without(removed, certain)));
  possible = without(possible, served);
  certain = without(certain, served);
  if (has_begin && !possible.empty()) o.began = date_in(o, possible.front().from);
  update_begin(o);
  if (o.is_over()) o.changed = possible.empty() ? o.began : date_in(o, possible.back().to);
  keep_newest(o.counted);
}

void catch_up(outages::record& o, stamp now, bool is_certain) {
  if (o.is_over()) return;
  const auto since = outages::merged({{o.opened_at + span(o.opened, o.changed), now}});
  count(o, {since, is_certain ? since : outages::periods{}});
  o.changed = std::max(o.changed, date_in(o, now));
}

const outages::record* outage_book::find(std::uint64_t id) const {
  if (const auto own = edited_.find(id); own != edited_.end()) return &own->second;
  const auto* stored = t_.now().find(outage_key{id});
  return stored != nullptr ? &stored->value : nullptr;
}

std::vector<const outages::record*> outage_book::all() const {
  std::vector<const outages::record*> out;
  for (const auto& [key, stored] : t_.now().all<outage_key>())
    if (!edited_.contains(key.id)) out.push_back(&stored.value);
  for (const auto& [id, own] : edited_) out.push_back(&own);
  std::ranges::sort(out, std::greater{}, &outages::record::id);
  return out;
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
                        .opened_at = steady_time(s, s.now())};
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
