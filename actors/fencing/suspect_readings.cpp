#include "actors/fencing/suspect_readings.hpp"

#include <algorithm>

namespace troupe::fencing {

// Without a majority no loss can be committed, and an even split needs the devices for its own readings.
bool suspect_readings::may_declare(const duties& core) const {
  const auto answers = [&](const node_name& n) { return !suspects_.contains(n) && core.online_boot(n).has_value(); };
  if (2 * std::ranges::count_if(core.voters(), answers, &voter::node) <= std::ssize(core.voters())) return false;
  const auto& executors = core.executors();
  if (executors.contains(leader_) && answers(leader_)) return leader_ == self_;
  const auto first = std::ranges::find_if(executors, answers);
  return first != executors.end() && *first == self_;
}

bool suspect_readings::is_within_limits(instant now, const node_name& node, bool proven) const {
  const auto at_once = std::ranges::count_if(rounds_, [&](const round& r) { return now < r.at + burst_window; });
  return std::cmp_less(at_once, proven ? max_rounds_at_once : 1) &&
         std::cmp_less(std::ranges::count(rounds_, node, &round::node), max_rounds_per_node);
}

duties::outputs suspect_readings::look(instant now, duties& core, duration tolerate) {
  while (!rounds_.empty() && rounds_.front().at + rounds_window <= now) rounds_.pop_front();
  next_look_.reset();
  duties::outputs out;
  const bool declares = !suspects_.empty() && may_declare(core);
  if (!declares && !leads_) return out;
  for (auto& [node, s] : suspects_) {
    if (!core.online_boot(node) || s.rounds == max_rounds_per_silence) continue;
    const bool proven = declares && !core.proven_levels(node).empty();
    if (!proven && !leads_) continue;
    if (now >= s.not_before && is_within_limits(now, node, proven)) {
      const auto readings = core.suspected(node, proven);
      out.insert(out.end(), readings.begin(), readings.end());
      if (!readings.empty()) {
        rounds_.push_back({now, node});
        s = {s.rounds + 1, now + tolerate / 5};
      }
    }
    if (proven) next_look_ = now + tolerate / 10;
  }
  return out;
}

} // namespace troupe::fencing
