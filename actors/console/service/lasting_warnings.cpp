#include "actors/console/service/lasting_warnings.hpp"

#include "actors/cluster/node_findings.hpp"
#include "actors/console/health/finders.hpp"
#include "actors/console/inquiry/cluster_health.hpp"
#include "actors/console/inquiry/survival_check.hpp"
#include "actors/supervisor/survival/survival.hpp"
#include "messages/findings/kinds.hpp"
#include "messages/findings/published.hpp"

#include <algorithm>

namespace troupe::console {

// The kinds that reach alerts through the node that has observed them.
static std::set<finding_kind> kinds_sent_by_nodes(const cluster::state& s) {
  std::set kinds{finding_kind::log_forked};
  for (const auto& [key, record] : s.all<cluster::findings_key>()) {
    if (key.source == command::finding_source::cluster) continue;
    for (const auto& f : record.value.items) kinds.insert(finding_kind_named(f.kind));
  }
  if (kinds.contains(finding_kind::peer_unreachable)) kinds.insert(finding_kind::link_down);
  return kinds;
}

// A cluster that is too large to check is not reported, and neither is one that has no node to fail over to.
static std::vector<finding> forecast_warnings(const cluster::state& s, stamp now, const own_knowledge& known) {
  std::vector<finding> out;
  if (s.config().value.nodes.size() < 2) return out;
  const auto forecast = supervisor::survival_of(s, faults_of(s, known), known.self, now);
  auto report = [&](const std::optional<failover_obstacle>& obstacle, const std::string& site) {
    if (!obstacle || obstacle->kind == obstacle_kind::not_checked) return;
    add(out, {.kind = finding_kind::failover_not_assured,
              .name = site,
              .nodes = site.empty() ? obstacle->lost : std::vector<node_name>{},
              .cause = std::string(name_of(obstacle->kind))});
  };
  if (forecast.tolerated_losses == 0) report(forecast.obstacle, {});
  for (const auto& each : forecast.sites) report(each.obstacle, each.site);
  return out;
}

found_warnings find_warnings(const cluster::state& s, stamp now, const own_knowledge& known) {
  found_warnings out;
  if (const auto* record = s.find(cluster::findings_key_of({}, command::finding_source::cluster)))
    out.published = record->value.items;
  auto wants_them = [](const config::alert& a) { return a.events.contains(config::alert_event::node); };
  if (!s.has(feature::node_findings) || std::ranges::none_of(s.config().value.alerts, wants_them)) return out;
  out.are_wanted = true;
  now = std::max(now, s.now());
  out.current = forecast_warnings(s, now, known);
  const auto sent_by_nodes = kinds_sent_by_nodes(s);
  for (auto& f : cluster_findings(s, now))
    if (urgency_of(f) <= urgency::warning && !sent_by_nodes.contains(f.kind) &&
        out.current.size() < command::max_published_findings)
      out.current.push_back(std::move(f));
  return out;
}

static bool is_same_problem(const command::published_finding& a, const command::published_finding& b) {
  return a.identity() == b.identity() ||
         (a.resource == b.resource && is_failure(finding_kind_named(a.kind)) && is_failure(finding_kind_named(b.kind)));
}

std::vector<finding> lasting_warnings(const found_warnings& found, const std::vector<finding>& before) {
  std::vector<command::published_finding> seen;
  std::ranges::transform(before, std::back_inserter(seen), to_published);
  std::vector<finding> lasting;
  for (const auto& f : found.current) {
    const auto now = to_published(f);
    auto is_same = [&](const auto& old) { return is_same_problem(old, now); };
    const auto sent = std::ranges::find_if(found.published, is_same);
    // A new identity would send a `cleared` event for a resource that is still down.
    if (sent != found.published.end() && sent->identity() != now.identity())
      lasting.push_back(from_published(cluster::findings_key_of({}, command::finding_source::cluster), *sent));
    else if (sent != found.published.end() || std::ranges::any_of(seen, is_same))
      lasting.push_back(f);
  }
  return lasting;
}

caf::behavior warning_search(warning_search_actor* self, const watching::directory_ptr& directory,
                             own_knowledge known) {
  self->publish(directory, "node/console/troubles/inquiry", "inquiry");
  return {[=](const cluster::state_is& s) {
    self->quit();
    return find_warnings(*s.whole, s.now, known);
  }};
}

} // namespace troupe::console
