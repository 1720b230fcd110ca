#include "actors/resource/lone_stop.hpp"

#include "actors/cluster/stop_order/former_orders.hpp"
#include "actors/cluster/stop_order/stop_rule.hpp"
#include "messages/config/model.hpp"

#include <algorithm>

namespace troupe::resource {

using cluster::dependent_state;
using cluster::stop_verdict;

lone_stop::lone_stop(const std::vector<holding>& here, const config::model& m, const earlier_orders& earlier) {
  std::set<resource_name> leaving;
  for (auto& h : here) {
    waiting_.emplace(h.what, h.how);
    leaving.insert(h.what.resource);
  }
  auto& active = m.action_order();
  const cluster::former_orders former(m, earlier.configurations);
  for (auto& last : leaving) {
    auto oldest = earlier.apply_from.contains(last) ? earlier.apply_from.at(last) : log_index{};
    std::set seen{last};
    for (std::vector open{last}; !open.empty();) {
      auto at = std::move(open.back());
      open.pop_back();
      auto apply = [&](const config::edge& e) {
        auto is = leaving.contains(e.other) ? dependent_state::leaving : dependent_state::inactive;
        auto verdict = cluster::judge_stop(e, {.dependent = is, .is_direct = at == last});
        if (verdict == stop_verdict::wait && e.other != last) before_.emplace(e.other, last);
        if (verdict == stop_verdict::look_behind && seen.insert(e.other).second) open.push_back(e.other);
      };
      for (auto& o : active.stop_orders(at)) apply(o.link);
      for (auto& o : former.stop_orders(at))
        if (o.until >= oldest) apply(o.link);
    }
    for (auto& with : active.serial(last))
      if (with.goes_first) serial_.emplace(with.other, last);
  }
}

std::set<resource_name> held_by_unmanaged(const config::model& m, const std::set<resource_name>& unmanaged) {
  std::set<resource_name> out;
  for (std::vector open(unmanaged.begin(), unmanaged.end()); !open.empty();) {
    auto& before = m.action_order().predecessors(open.back());
    open.pop_back();
    for (auto& e : before) {
      bool waits = binds_both_ways(e) && cluster::judge_stop(e, {dependent_state::unmanaged}) == stop_verdict::wait;
      if (waits && out.insert(e.other).second) open.push_back(e.other);
    }
  }
  return out;
}

bool lone_stop::may_go(const instance& what) const {
  auto waits_for = [&](const instance& other) { return before_.contains({other.resource, what.resource}); };
  return std::none_of(under_way_.begin(), under_way_.end(), waits_for) &&
         std::none_of(waiting_.begin(), waiting_.end(), [&](auto& w) { return waits_for(w.first); });
}

bool lone_stop::has_turn(const instance& what) const {
  auto precedes = [&](const instance& a, const instance& b) { return serial_.contains({a.resource, b.resource}); };
  return std::ranges::none_of(under_way_, [&](auto& other) { return precedes(what, other) || precedes(other, what); }) &&
         std::ranges::none_of(waiting_, [&](auto& w) { return precedes(w.first, what) && may_go(w.first); });
}

std::vector<holding> lone_stop::next() {
  std::vector<holding> out;
  auto begin = [&](auto at) {
    out.push_back({at->first, at->second});
    under_way_.insert(at->first);
    return waiting_.erase(at);
  };
  for (auto at = waiting_.begin(); at != waiting_.end() && under_way_.size() < max_lone_stops;)
    at = may_go(at->first) && has_turn(at->first) ? begin(at) : std::next(at);
  if (under_way_.empty() && !waiting_.empty()) begin(waiting_.begin());
  return out;
}

void lone_stop::ended(const instance& what) {
  under_way_.erase(what);
}

} // namespace troupe::resource
