// Configurations that were in force are kept, for who wants one back: the newest, as many as fit.
#include "actors/cluster/holdings.hpp"
#include "actors/cluster/rules/rules.hpp"
#include "messages/config/storage_fencing.hpp"

#include <iterator>
#include <set>

namespace troupe::cluster::rules {

namespace {

std::size_t bytes_of(const config::parameters& params) {
  std::size_t out = 0;
  for (const auto& [name, value] : params) out += name.size() + value.size();
  return out;
}

// Roughly, and by every program alike: what a record is encoded to may grow with a version.
std::size_t bytes_of(const config::cluster& c) {
  constexpr std::size_t each = 256;
  constexpr std::size_t storage_device = 14; // released versions count this much for `proves = "storage"`
  std::size_t out = each * (1 + c.nodes.size() + c.resources.size() + c.groups.size() + c.locations.size() +
                            c.tickets.size() + c.colocations.size() + c.orders.size() + c.devices.size());
  for (const auto& r : c.resources) out += bytes_of(r.params);
  for (const auto& d : c.devices) out += bytes_of(d.params) + (config::shuts_out(d) ? storage_device : 0);
  return out;
}

// Beyond the other limits, this many versions are kept for the stop order of removed resources.
constexpr std::size_t max_versions_for_stops = 4;

std::set<std::string> removed_but_active(const state& s) {
  std::set<std::string> out;
  for (const auto& [key, held] : s.all<holder_key>())
    if (standing_of(s, key.resource) == nullptr) out.insert(key.resource.text);
  return out;
}

// Beyond the other limits too, this many are kept for the agents of instances with retired settings.
constexpr std::size_t max_versions_for_agents = 4;

std::set<log_index> versions_for_agents(const state& s) {
  std::set<log_index> out;
  for (const auto& [key, held] : s.all<holder_key>())
    if (held.value.retired) out.insert(held.value.retired->version);
  while (out.size() > max_versions_for_agents) out.erase(std::prev(out.end())); // the newest are kept anyway
  return out;
}

// Erases the names that this configuration has in a group or an order. True if there are any.
bool take_ordered(std::set<std::string>& names, const config::cluster& c) {
  const auto before = names.size();
  for (const auto& g : c.groups)
    for (const auto& member : g.members) names.erase(member.text);
  for (const auto& o : c.orders) {
    names.erase(o.first);
    names.erase(o.then);
    for (const auto& other : o.or_first) names.erase(other);
  }
  return names.size() < before;
}

void forget_oldest(transaction& t) {
  std::size_t count = 0, bytes = 0, for_stops = 0;
  auto stopping = removed_but_active(t.now());
  const auto for_agents = versions_for_agents(t.now());
  std::vector<kept_version_key> gone;
  const auto& all = t.now().all<kept_version_key>();
  for (auto at = all.rbegin(); at != all.rend(); ++at) {
    const auto& what = at->second.value.what;
    if (what) bytes += bytes_of(*what);
    bool newest = ++count <= 2; // the one in force, and the one before it
    bool orders_stops = what && !stopping.empty() && take_ordered(stopping, *what);
    if (newest || (count <= max_kept_versions && bytes <= max_kept_bytes)) continue;
    if (for_agents.contains(at->first.version)) continue;
    if (!orders_stops || ++for_stops > max_versions_for_stops) gone.push_back(at->first);
  }
  for (const auto& key : gone) t.erase(key);
}

} // namespace

void keep_version(transaction& t, const provenance& from, const command::config_set& c) {
  const auto& present = t.now().config().value;
  if (present == c.configuration) return; // it stays what it is
  kept_version_key before{t.now().version_of(configuration_key{})};
  const auto* noted = t.now().find(before);
  auto old = noted != nullptr ? noted->value : kept_version{};
  old.what = t.now().shared_config();
  t.put(before, std::move(old));
  t.put(kept_version_key{t.at()}, {{}, t.now().now(), from.by.node, from.by.user.value_or(""), c.note});
  forget_oldest(t);
}

} // namespace troupe::cluster::rules
