// Places a configuration without a cluster. Whatever only a cluster can know is assumed to be favourable, so a conflict
// that is found here can never go away.
#include "actors/cluster/attributes/conditions.hpp"
#include "actors/cluster/rules/apply.hpp"
#include "actors/cluster/what_if.hpp"
#include "actors/scheduler/native/conflicts.hpp"
#include "messages/config/condition.hpp"

namespace troupe::scheduler {

namespace best_case_detail {

constexpr std::size_t max_cells = 2'000'000; // resources x nodes

bool is_configured(const config::cluster& c, const std::string& attribute) {
  return attribute == config::node_itself ||
         std::ranges::all_of(c.nodes, [&](const auto& n) { return n.witness || n.attributes.contains(attribute); });
}

config::cluster relaxed(config::cluster c) {
  c.tickets.clear();
  c.health.reset();
  for (auto& n : c.nodes) n.runs_in = {};
  for (auto& r : c.resources) {
    r.managed = true;
    if (r.promotable) r.promotable->score = score::limit - 1;
    if (r.promotable) r.promotable->by_position = false; // any instance may turn out to be complete
  }
  std::erase_if(c.colocations, [&](const auto& k) { return !k.by.empty() && !is_configured(c, k.by); });
  for (auto& l : c.locations) {
    const auto attributes = cluster::spoken_of({l});
    const bool is_fixed = l.score_of.empty() && !config::may_hang_on_time(l.where) &&
                          std::ranges::all_of(attributes, [&](const auto& name) { return is_configured(c, name); });
    if (is_fixed) continue;
    l.weight = l.score_of.empty() ? std::max(l.weight, score{}) : score::infinity();
    l.where = "anywhere";
    l.score_of.clear();
    l.look = true;
  }
  return c;
}

} // namespace best_case_detail

std::vector<conflict> conflicts_in_configuration(const config::cluster& c) {
  if (c.nodes.empty() || c.nodes.size() * c.resources.size() > best_case_detail::max_cells) return {};
  const genesis g{
      lineage_id{{std::byte{1}}}, {}, best_case_detail::relaxed(c), {{c.nodes.front().name, journal_id{1}}}};
  if (!cluster::why_not(g).empty()) return {};
  const auto s = cluster::what_if(cluster::form(g), cluster::suppose_all_online);
  const auto how = outlook::all_goes_well;
  auto found = find_conflicts(s, place_cluster(s, how), how);
  std::erase_if(found, [](const conflict& each) { return each.is_expected; });
  return found;
}

} // namespace troupe::scheduler
