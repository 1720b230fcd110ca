#include "actors/cluster/attributes/health.hpp"

#include "actors/cluster/attributes/attributes.hpp"
#include "messages/types/text.hpp"

#include <algorithm>

namespace troupe::cluster {

static score worth_of(const config::health_scores& worth, std::string said) {
  if (auto as_it_is = score_of(said)) return *as_it_is;
  said = lower_case(said);
  return said == "red" ? worth.red : said == "yellow" ? worth.yellow : said == "green" ? worth.green : score{};
}

score health_of(const state& s, const node_name& node) {
  const auto& worth = s.config().value.health;
  if (!worth) return {};
  std::map<std::string, std::string> said; // what lasts until the next start goes before the other one of its name
  const auto& all = s.all<attribute_key>();
  for (auto lasts : {command::lifetime::reboot, command::lifetime::forever})
    for (auto at = all.lower_bound({node, lasts, std::string(health_prefix)}); at != all.end(); ++at) {
      if (at->first.node != node || at->first.lasts != lasts || !at->first.name.starts_with(health_prefix)) break;
      said.emplace(at->first.name, at->second.value.value);
    }
  auto sum = worth->base;
  for (const auto& [name, value] : said) sum += worth_of(*worth, value);
  return sum;
}

} // namespace troupe::cluster
