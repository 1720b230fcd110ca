#include "tools/migrate/conversions.hpp"

#include "actors/cluster/holdings.hpp"
#include "actors/cluster/operations/kind_rules.hpp"
#include "actors/cluster/requests/directive_claims.hpp"
#include "actors/cluster/requests/tickets.hpp"
#include "actors/cluster/rules/apply.hpp"
#include "actors/cluster/rules/orphans.hpp"
#include "actors/cluster/rules/reprobe.hpp"
#include "actors/cluster/rules/rules_tickets.hpp"
#include "messages/config/sites.hpp"

#include <algorithm>

namespace troupe::migrate {

namespace conversion_detail {

using cluster::directive_key, cluster::transaction;
using command::origin_kind;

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

template <class Key>
void erase_if(transaction& t, auto matches) {
  for (const auto& [key, found] : std::map(t.now().all<Key>()))
    if (matches(key)) t.erase(key);
}

// A node that a rolling update has begun to patch stays in standby.
void end_operations(transaction& t) {
  std::vector<operations::record> open;
  for (const auto* r : cluster::open_operations(t.now())) open.push_back(*r);
  for (auto& r : open) {
    r.cancelled_by = "the upgrade";
    cluster::rules::end_as_cancelled(r);
    cluster::rules::store_operation(t, std::move(r));
  }
  erase_if<directive_key>(t, [](const directive_key& key) { return key.kind == command::directive_kind::restart; });
}

// A node that has left or is proved dead holds nothing. One that has never joined has its list of probes already.
void doubt_instances(transaction& t) {
  const auto& s = t.now();
  for (const auto& [key, held] : std::map(s.all<cluster::holder_key>()))
    if (held.value.open) cluster::rules::end_acts_of(t, key.node, key.boot);
  for (const auto& [key, member] : std::map(s.all<cluster::member_key>())) {
    auto probes = cluster::rules::everything_to_probe(s, key.node);
    if (cluster::is_present(member.value)) {
      cluster::rules::request_probes(t, key.node, std::move(probes));
    } else if (std::holds_alternative<cluster::lost>(member.value.here) && member.value.session != session_id{}) {
      std::erase_if(probes, [&](const resource_name& r) { return cluster::standing_of(s, r) == nullptr; });
      cluster::rules::await_offline_probes(t, key.node, std::move(probes));
    }
  }
}

std::vector<cluster::record_key> amend(cluster::state& s, auto change) {
  transaction t(s, s.index(), s.now(), {});
  change(t);
  return t.commit();
}

} // namespace conversion_detail

void convert_snapshot(cluster::state& s) {
  if (s.constitution().level < claims_level) conversion_detail::amend(s, conversion_detail::convert_directives);
}

std::vector<cluster::record_key> remove_leftovers(cluster::state& s) {
  using namespace conversion_detail;
  return amend(s, [](transaction& t) {
    forget_orphans(t);
    // The replay has noted a pending power-on for each fencing, and no old entry ends one.
    erase_if<cluster::plug_key>(t, [](const cluster::plug_key&) { return true; });
  });
}

void convert_to_known_level(cluster::state& s, stamp now) {
  using namespace conversion_detail;
  if (s.constitution().level < claims_level) remove_leftovers(s);
  amend(s, end_operations);
  // The raise notes which resources serve, for their outage records. It would not count those that await a probe.
  const command::command raise{{.at = now}, command::level_set{known_level}};
  cluster::apply_decided(s, raise, refusal::none, cluster::log_kind::real);
  amend(s, doubt_instances);
}

} // namespace troupe::migrate
