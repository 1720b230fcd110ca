#include "actors/cluster/predecessors.hpp"

#include "messages/config/numbered.hpp"

#include <algorithm>
#include <tuple>

namespace troupe::cluster {

namespace predecessor_search {

using instances = std::vector<const config::resource*>;
using sections = std::map<std::string, instances>;

sections sections_of(const config::cluster& c) {
  sections out;
  for (const auto& r : c.resources) out[config::written_name(r)].push_back(&r);
  return out;
}

auto service_of(const config::resource& r) {
  return std::tie(r.agent.standard, r.agent.provider, r.agent.type, r.params);
}

bool has_same_service(const sections& in, const sections::value_type& section) {
  const auto found = in.find(section.first);
  return found != in.end() && service_of(*found->second.front()) == service_of(*section.second.front());
}

// The instance with the same number, or else all.
instances counterparts(const instances& earlier, const config::resource& r) {
  if (r.numbered && r.numbered->number < earlier.size())
    if (const auto* same = earlier[r.numbered->number]; same->numbered && same->numbered->number == r.numbered->number)
      return {same};
  return earlier;
}

bool differs_only_in_name(config::resource a, const config::resource& b) {
  a.name = b.name;
  return a == b;
}

// Limits the work for a change that renames thousands of resources with the same agent and no parameters.
constexpr std::size_t max_compared = 64;

// Of several sections with the same agent and parameters, those count whose other keys match too, if there are any.
std::vector<const instances*> closest(const std::vector<const instances*>& candidates, const config::resource& r) {
  if (candidates.size() > max_compared) return {};
  auto exact = candidates;
  std::erase_if(exact, [&](const instances* each) { return !differs_only_in_name(*each->front(), r); });
  return exact.empty() ? candidates : exact;
}

} // namespace predecessor_search

std::map<resource_name, predecessor_list> predecessors(const config::cluster& before, const config::cluster& after) {
  using namespace predecessor_search;
  const auto earlier = sections_of(before), later = sections_of(after);
  std::map<decltype(service_of(before.resources.front())), std::vector<const instances*>> given_up;
  for (const auto& section : earlier)
    if (!has_same_service(later, section)) given_up[service_of(*section.second.front())].push_back(&section.second);

  std::map<resource_name, predecessor_list> out;
  for (const auto& section : later) {
    if (const auto namesake = earlier.find(section.first); namesake != earlier.end())
      for (const auto* r : section.second) out[r->name].by_name = counterparts(namesake->second, *r);
    const auto renamed = given_up.find(service_of(*section.second.front()));
    if (renamed == given_up.end() || has_same_service(earlier, section)) continue;
    for (const auto* candidate : closest(renamed->second, *section.second.front()))
      for (const auto* r : section.second) out[r->name].by_definition.push_back(counterparts(*candidate, *r));
  }
  return out;
}

} // namespace troupe::cluster
