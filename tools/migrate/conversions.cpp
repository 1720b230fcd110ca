#include "tools/migrate/conversions.hpp"

#include "actors/cluster/holdings.hpp"
#include "actors/cluster/outages/outages.hpp"
#include "actors/cluster/requests/directive_claims.hpp"
#include "actors/cluster/requests/tickets.hpp"
#include "actors/cluster/rules/orphans.hpp"
#include "actors/cluster/rules/rules_tickets.hpp"
#include "messages/config/sites.hpp"

#include <algorithm>

namespace troupe::migrate {

namespace conversion_detail {

using cluster::directive_key, cluster::transaction;
using command::origin_kind;

constexpr std::uint32_t claims_level = 10; // directives have origins, and records are removed with their objects
constexpr std::uint32_t outages_level = 12;

// Only a request for a site wrote the same standby for several of its nodes in one log entry.
void convert_site_standby(transaction& t, const std::string& site) {
  std::map<log_index, std::vector<directive_key>> by_entry;
  for (const auto& node : config::nodes_in(t.now().config().value, site)) {
    const directive_key key{command::directive_kind::standby, node.text};
    if (cluster::find_claim(t.now(), key, {}) != nullptr) by_entry[t.now().version_of(key)].push_back(key);
  }
  for (const auto& [entry, keys] : by_entry) {
    const auto first = t.now().find(keys.front())->value;
    const auto is_same = [&](const directive_key& key) { return t.now().find(key)->value == first; };
    if (keys.size() < 2 || !std::ranges::all_of(keys, is_same)) continue;
    for (const auto& key : keys) t.update(key, [&](cluster::directive& d) { d.origin = {origin_kind::site, site}; });
  }
}

// The other origins follow from the fields of a directive, and the decoders derive them.
void convert_directives(transaction& t) {
  for (const auto& site : config::sites_of(t.now().config().value)) convert_site_standby(t, site);
  for (const auto& [key, found] : std::map(t.now().all<directive_key>()))
    if (found.value.origin.kind == origin_kind::ticket)
      cluster::rules::freeze_for_ticket(t, key.subject, found.value.origin.name, found.value.owner);
}

// The kept configurations show which resources and tickets have existed.
void forget_orphans(transaction& t) {
  const auto& s = t.now();
  cluster::rules::removals removed;
  for (const auto& [key, version] : s.all<cluster::kept_version_key>()) {
    if (!version.value.what) continue;
    for (const auto& r : version.value.what->resources)
      if (cluster::standing_of(s, r.name) == nullptr) removed.resources.insert(r.name);
    removed.tickets.merge(cluster::configured_tickets(*version.value.what));
  }
  for (const auto& kept : cluster::configured_tickets(s.config().value)) removed.tickets.erase(kept);
  cluster::rules::finish_removals(t, removed);
}

// Without a record that a resource is serving, its next failure would be no outage.
void begin_recording_outages(transaction& t) {
  const command::command raise{{.level = outages_level, .at = t.now().now()}, command::level_set{outages_level}};
  cluster::outage_rules::follow_outages(t, raise);
}

} // namespace conversion_detail

void convert_records(cluster::transaction& t, std::uint32_t from_level) {
  using namespace conversion_detail;
  if (from_level < claims_level) {
    convert_directives(t);
    forget_orphans(t);
  }
  begin_recording_outages(t);
}

} // namespace troupe::migrate
