#include "actors/scheduler/native/place_cluster.hpp"

#include "actors/cluster/holdings.hpp"
#include "actors/env/plant.hpp"
#include "actors/env/plant_hooks.hpp"

#include <algorithm>
#include <iterator>

namespace troupe::scheduler {

namespace {

using answer = std::vector<command::assignment>;

std::vector<settlement> settlements_of(const facts& known, const assignment& chosen, std::size_t resources) {
  std::vector<settlement> all;
  for (auto u : ids_of(known.units)) {
    auto& unit = known.units[u];
    auto& to = chosen.units[u];
    if (unit.kind == resource_kind::primitive && unit.what.at() < resources)
      all.push_back({unit.what.at(), to.step, to.node, to.by_count, to.counted_early});
  }
  return all;
}

placement_result place_once(const cluster::state& s, const situation& now, const std::vector<down_there>& down,
                            const address_facts& addresses, const std::vector<placed_elsewhere>& elsewhere,
                            const env::plant_hooks* plants) {
  auto proposed = propose(s, now, down, addresses, elsewhere);
  placement_result r;
  if (plants == nullptr || !plants->has(env::plant::skip_repair)) r.repairs = repair_proposal(s, now, proposed);
  r.items = assignments_of(proposed.places, now.config());
  r.known = std::move(proposed.known);
  r.chosen = std::move(proposed.chosen);
  r.settlements = settlements_of(r.known, r.chosen, now.config().resources.size());
  return r;
}

// Counting what the state says as the first one.
bool given_before(const std::vector<answer>& earlier, const answer& now, const cluster::state& s) {
  return changed(now, s).empty() || std::find(earlier.begin(), earlier.end(), now) != earlier.end();
}

// What was assumed in the last round is what it answered.
std::vector<bool> confirmed_by(const answer& items, const situation& now) {
  std::vector<bool> yes(now.config().resources.size());
  for (auto& item : items) {
    auto r = *now.resource(item.resource);
    auto* assumed = now.assigned(r);
    yes[r] = assumed && *assumed == item.places;
  }
  return yes;
}

} // namespace

placement_result place_part(const cluster::state& s, const config::cluster& part,
                            const std::vector<placed_elsewhere>& elsewhere, outlook how,
                            const env::plant_hooks* plants) {
  situation now{s, part};
  auto down = find_down(s, now, how);
  auto addresses = find_address_facts(s, now, how);
  auto result = place_once(s, now, down, addresses, elsewhere, plants);
  std::vector<answer> earlier;
  auto newest = result.items;
  std::size_t rounds = 1;
  bool settled = given_before(earlier, newest, s);
  for (; !settled && rounds < max_rounds; ++rounds) {
    earlier.push_back(std::move(newest));
    now.assume(earlier.back());
    auto next = place_once(s, now, down, addresses, elsewhere, plants);
    newest = next.items;
    settled = given_before(earlier, newest, s);
    if (newest != result.items)
      result = std::move(next);
    else
      result.settlements = std::move(next.settlements);
  }
  for (std::size_t n = 0; n < part.nodes.size(); ++n) result.uses.push_back(now.use_of(n));
  for (std::size_t r = 0; r < part.resources.size(); ++r) result.unmanaged.push_back(now.unmanaged(r));
  result.rounds = rounds;
  result.settled = settled;
  result.confirmed = confirmed_by(result.items, now);
  return result;
}

placement_result place_cluster(const cluster::state& s, outlook how) {
  return place_part(s, s.config().value, {}, how);
}

std::vector<command::assignment> changed(const std::vector<command::assignment>& items, const cluster::state& s) {
  std::vector<command::assignment> news;
  std::ranges::copy_if(items, std::back_inserter(news), [&](auto& item) { return cluster::is_news(s, item); });
  return news;
}

} // namespace troupe::scheduler
