#include "tools/sim/judges/addresses/pair_overlaps.hpp"

#include "tools/sim/judges/user/demand.hpp"

#include <algorithm>

namespace troupe::sim {

namespace overlap_detail {

using namespace std::chrono_literals;

constexpr duration yields_within = 3s;
constexpr duration asks_for = 1s; // three unanswered requests, before a node begins

bool is_deaf(const situation& w, const config::resource& r, const node_name& node, instant at) {
  return !gets_claims(w, node, at) && !gets_arp_answers(w, r, node, at);
}

} // namespace overlap_detail

void pair_overlaps::follow_log() {
  for (const auto* r : pair_addresses(world_)) {
    const auto is_left_alone_on = [&](const config::node& n) { return is_left_alone(world_, r->name.text, n.name); };
    const terms now{r->params, world_.config().tolerate, std::ranges::any_of(world_.config().nodes, is_left_alone_on)};
    if (auto& last = changes_[r->name.text]; last.to != now) last = {now, world_.log().index(), world_.now()};
  }
}

void pair_overlaps::reached(const node_name& node, log_index index) {
  for (auto& [resource, cause] : causes_)
    if (has_missed_change(resource, node)) cause = world_.now();
  read_[node] = index;
}

bool pair_overlaps::has_missed_change(const std::string& resource, const node_name& node) const {
  const auto last = changes_.find(resource);
  if (last == changes_.end() || !read_.contains(node) || read_.at(node) >= last->second.index) return false;
  const auto since = last->second.at - 5 * world_.config().tolerate; // the link may not be up again yet
  return !world_.health().link_ok(node, peer_of(world_, node), since) || !world_.health().machine_ok(node, since);
}

bool pair_overlaps::may_begin(const config::resource& r) const {
  using namespace overlap_detail;
  const auto& both = world_.instances(r.name.text);
  const auto& later = std::ranges::max_element(both, {}, [](const auto& each) { return each.second.since; })->first;
  const auto& earlier = peer_of(world_, later);
  const auto since = both.at(later).since - asks_for;
  const bool at_once = both.at(earlier).since >= since;
  if (at_once && world_.health().had<faults::pause>(since)) return true; // a frozen daemon sends no claims
  return last_time(world_, since,
                   [&](instant at) {
                     return is_deaf(world_, r, later, at) ||
                            (at_once && !(gets_claims(world_, earlier, at) && gets_claims(world_, later, at)));
                   })
      .has_value();
}

void pair_overlaps::extend(const config::resource& r, instant& cause) const {
  const auto& both = world_.config().nodes;
  const auto is_split = [&](instant at) {
    const auto [first, second] = std::minmax(both.front().name, both.back().name);
    return !gets_claims(world_, first, at) && overlap_detail::is_deaf(world_, r, second, at);
  };
  cause = last_time(world_, cause, is_split).value_or(cause);
  if (std::ranges::any_of(both, [&](const auto& n) { return has_missed_change(r.name.text, n.name); }))
    cause = world_.now();
}

bool pair_overlaps::is_excused(const std::string& resource) {
  const auto& r = *world_.log().resource(resource);
  const auto [found, is_new] = causes_.try_emplace(resource);
  auto& cause = found->second;
  if (is_new && may_begin(r)) cause = world_.now();
  extend(r, cause);
  return world_.now() <= cause + overlap_detail::yields_within;
}

bool pair_overlaps::end(const std::string& resource) {
  const bool in_time = !causes_.contains(resource) || !fails_over_in_pair(world_, resource) || is_excused(resource);
  causes_.erase(resource);
  return in_time;
}

} // namespace troupe::sim
