#include "actors/diagnosis/survival.hpp"

#include "actors/cluster/holdings.hpp"
#include "actors/diagnosis/forecast.hpp"
#include "conf/conflicts/conflicts.hpp"
#include "messages/config/sites.hpp"

#include <algorithm>

namespace troupe::diagnosis {

using supervisor::known_faults;
using supervisor::plan_question;

namespace survival_detail {

// Online nodes whose loss can matter. An idle light node neither votes nor fences, and only matters as a spare.
std::vector<node_name> nodes_to_lose(const cluster::state& s, bool with_spares) {
  std::set<node_name> busy;
  for (const auto& [key, h] : s.all<cluster::holder_key>()) busy.insert(key.node);
  std::vector<node_name> nodes;
  for (const auto& n : s.config().value.nodes)
    if (cluster::is_trusted(*cluster::member_of(s, n.name)) && (with_spares || !n.light || busy.contains(n.name)))
      nodes.push_back(n.name);
  return nodes;
}

std::size_t work_of_one_plan(const cluster::state& s) {
  auto nodes = s.config().value.nodes.size();
  auto resources = s.config().value.resources.size();
  return resources + s.all<cluster::holder_key>().size() + nodes * (10 + resources / 100);
}

console::survival of_nodes(const cluster::state& s, const census& present, const known_faults& faults,
                           const node_name& self, stamp now) {
  std::size_t work = 0;
  for (std::uint32_t tolerated = 0;; ++tolerated) {
    auto nodes = nodes_to_lose(s, tolerated > 0);
    if (tolerated >= nodes.size()) return {tolerated, {{console::obstacle_kind::no_quorum}}};
    std::vector<char> chosen(nodes.size());
    std::fill_n(chosen.begin(), tolerated + 1, char{1});
    do {
      work += work_of_one_plan(s);
      if (work > (tolerated == 0 ? max_single_loss_work : max_multiple_loss_work))
        return {tolerated, {{console::obstacle_kind::not_checked}}};
      plan_question asked{.faults = faults, .now = now, .with_reasons = false};
      for (std::size_t i = 0; i < nodes.size(); ++i)
        if (chosen[i] != 0) asked.failing.push_back(nodes[i]);
      auto made = make_plan(s, asked, self);
      if (auto obstacle = failover_obstacle_of(s, present, made)) return {tolerated, obstacle};
      // The brake holds back whichever loss is noticed last, so another order of the same losses may block.
      for (const auto& node : asked.failing)
        if (tolerated > 0 && cluster::is_braked(made.after, *cluster::member_of(made.after, node)))
          return {tolerated, {{.kind = console::obstacle_kind::mass_loss, .node = node, .lost = asked.failing}}};
    } while (std::prev_permutation(chosen.begin(), chosen.end()));
  }
}

// What rules out a promise for any loss.
std::optional<console::failover_obstacle> general_obstacle(const cluster::state& s) {
  if (auto down = present_outage(s)) return down;
  const auto plug = conf::plug_that_hits_two_nodes(s.config().value);
  if (!plug) return std::nullopt;
  return console::failover_obstacle{console::obstacle_kind::shared_plug, node_name{plug->name}, plug->device};
}

} // namespace survival_detail

console::survival survival_of(const cluster::state& s, const known_faults& faults, const node_name& self, stamp now) {
  const census present(s);
  const auto general = survival_detail::general_obstacle(s);
  auto out = general ? console::survival{0, general} : survival_detail::of_nodes(s, present, faults, self, now);
  out.pair_addresses = surviving_pair_addresses(s);
  std::size_t work = 0;
  for (const auto& site : config::sites_of(s.config().value)) {
    auto online = std::ranges::count_if(config::nodes_in(s.config().value, site),
                                        [&](const auto& n) { return cluster::is_trusted(*cluster::member_of(s, n)); });
    if (online == 0) continue;
    work += static_cast<std::size_t>(online) * survival_detail::work_of_one_plan(s);
    auto obstacle = general;
    if (!obstacle && work > max_single_loss_work) obstacle = {console::obstacle_kind::not_checked};
    const plan_question asked{.faults = faults, .now = now, .with_reasons = false, .failing_sites = {site}};
    out.sites.push_back({site, obstacle ? obstacle : failover_obstacle_of(s, present, make_plan(s, asked, self))});
  }
  return out;
}

} // namespace troupe::diagnosis
