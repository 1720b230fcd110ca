#include "actors/resource/turnstile.hpp"

#include "messages/types/assert.hpp"

#include <algorithm>
#include <numeric>

namespace troupe::resource {

turnstile::turnstile(std::size_t slots)
  : slots_(slots) {
  TROUPE_ASSERT(slots >= 4, "so few slots leave none for actions");
}

void turnstile::set_hard_limit(std::size_t operations) {
  TROUPE_ASSERT(operations >= config::lowest_max_operations, "so few operations leave none for actions");
  hard_limit_ = operations;
}

turnstile::lane turnstile::lane_of(claim what) {
  if (what.recovery) return lane::recovery;
  static constexpr std::array by_urgency{lane::monitor, lane::probe, lane::awaited, lane::notice, lane::act};
  return by_urgency.at(static_cast<std::size_t>(what.how));
}

void turnstile::ask(const instance& who, claim what, std::int32_t priority, instant now) {
  if (given_.contains(who)) return; // it has not seen its turn yet, and will ask again if that is not enough
  const auto in = lane_of(what);
  // Monitors recur without end, so a priority among them would starve the lower ones.
  request asked{{in, in == lane::monitor ? 0 : -std::int64_t{priority}, ++arrivals_}, what.how, now};
  if (auto earlier = waiting_.find(who); earlier != waiting_.end()) {
    if (earlier->second.place.in <= in) asked.place = earlier->second.place;
    asked.how = std::max(asked.how, earlier->second.how);
    asked.since = earlier->second.since;
    dequeue(who);
  }
  queue_.emplace(asked.place, who);
  waiting_.emplace(who, asked);
  if (asked.how == urgency::act) ++waiting_acts_;
}

void turnstile::dequeue(const instance& who) {
  const auto found = waiting_.extract(who);
  if (found.empty()) return;
  queue_.erase(found.mapped().place);
  if (found.mapped().how == urgency::act) --waiting_acts_;
}

void turnstile::give_back(const instance& who) {
  TROUPE_ASSERT(given_.contains(who), "a turn was given back that nobody had");
  forget(who);
}

void turnstile::forget(const instance& who) {
  dequeue(who);
  in_slots_.erase(who);
  if (const auto had = given_.extract(who)) --given_by_lane_.at(static_cast<std::size_t>(had.mapped()));
}

turnstile::counts turnstile::slots_taken() const {
  counts taken{};
  for (const auto& [who, g] : in_slots_) ++taken.at(static_cast<std::size_t>(g.place.in));
  return taken;
}

// Monitors take half of the slots at most, and all operations other than actions three quarters.
bool turnstile::has_slot(lane in) const {
  const auto taken = slots_taken();
  const auto own = taken.at(static_cast<std::size_t>(in));
  if (own == 0 && (in == lane::recovery || in == lane::monitor)) return true;
  if (in_slots_.size() >= slots_ && !(own == 0 && in == lane::notice)) return false;
  if (in <= lane::act) return true;
  if (in == lane::monitor && own >= slots_ / 2) return false;
  return std::accumulate(taken.begin() + 2, taken.end(), std::size_t{0}) < slots_ * 3 / 4;
}

// Each eighth of the limit, or one operation, is kept free: one for actions, and one more from monitors.
bool turnstile::is_below_hard_limit(lane in) const {
  if (given_.size() >= hard_limit_) return false;
  if (in <= lane::act) return true;
  const auto reserve = std::max<std::size_t>(1, hard_limit_ / 8);
  if (in == lane::monitor && given_by_lane_.back() >= hard_limit_ - 2 * reserve) return false;
  return std::accumulate(given_by_lane_.begin() + 2, given_by_lane_.end(), std::size_t{0}) < hard_limit_ - reserve;
}

std::optional<instant> turnstile::head_start_ends(const ticket& place, instant now) const {
  std::optional<instant> ends;
  if (place.in > lane::act) return ends;
  for (const auto& [who, g] : in_slots_)
    if (g.place.in == place.in && g.place.rank < place.rank && now < g.since + head_start)
      ends = std::max(ends.value_or(now), g.since + head_start);
  return ends;
}

void turnstile::admit(lane in, std::size_t slots_at_most, bool acts_may, instant now, std::vector<turn>& out) {
  if (in == lane::act && !acts_may) return;
  auto at = queue_.lower_bound({in, std::numeric_limits<std::int64_t>::min(), 0});
  while (at != queue_.end() && at->first.in == in) {
    const auto [place, who] = *at++;
    const auto how = waiting_.at(who).how;
    if (how == urgency::act && !acts_may) continue;
    if (!is_below_hard_limit(in) || slots_taken().at(static_cast<std::size_t>(in)) >= slots_at_most) return;
    if (!has_slot(in)) {
      lacks_slot_ = true;
      return;
    }
    if (const auto ends = head_start_ends(place, now)) {
      held_until_ = std::min(held_until_.value_or(*ends), *ends);
      return;
    }
    dequeue(who);
    given_.emplace(who, in);
    ++given_by_lane_.at(static_cast<std::size_t>(in));
    in_slots_.emplace(who, grant{place, now});
    out.push_back({who, how});
  }
}

std::vector<turnstile::turn> turnstile::next(bool acts_may, instant now) {
  std::vector<turn> out;
  lacks_slot_ = false;
  held_until_.reset();
  if (queue_.empty()) return out;
  constexpr auto all = std::numeric_limits<std::size_t>::max();
  for (auto in : {lane::recovery, lane::act, lane::notice}) admit(in, all, acts_may, now, out);
  admit(lane::monitor, slots_ / 4, acts_may, now, out);
  for (auto in : {lane::awaited, lane::probe, lane::monitor}) admit(in, all, acts_may, now, out);
  return out;
}

std::vector<instance> turnstile::begin_sample(instant now) {
  std::vector<instance> out;
  if (!lacks_slot_ || sampling_ || now < sample_at_) return out;
  sample_at_ = now + sample_interval;
  for (auto& [who, g] : in_slots_) {
    g.in_sample = g.since + sample_interval <= now; // a new operation may not have been launched yet
    if (g.in_sample) out.push_back(who);
  }
  sampling_ = !out.empty();
  return out;
}

void turnstile::sampled(const std::set<instance>& busy) {
  sampling_ = false;
  for (auto& [who, g] : in_slots_)
    if (std::exchange(g.in_sample, false)) g.quiet_samples = busy.contains(who) ? 0 : g.quiet_samples + 1;
  std::erase_if(in_slots_, [](const auto& each) { return each.second.quiet_samples >= samples_until_asleep; });
}

std::optional<instant> turnstile::next_deadline() const {
  if (!lacks_slot_ || sampling_) return held_until_;
  return std::min(held_until_.value_or(sample_at_), sample_at_);
}

std::vector<instance> turnstile::monitors_waiting_since(instant asked_by) const {
  std::vector<instance> out;
  for (const auto& [who, asked] : waiting_)
    if (asked.how == urgency::monitor && asked.since <= asked_by) out.push_back(who);
  return out;
}

} // namespace troupe::resource
