#include "actors/console/service/lasting_warnings.hpp"

#include "actors/cluster/failures/crash_loops.hpp"
#include "actors/cluster/holdings.hpp"
#include "actors/cluster/outages/accounts.hpp"
#include "actors/cluster/readiness.hpp"
#include "actors/cluster/reports/node_findings.hpp"
#include "actors/console/findings/finders.hpp"
#include "actors/console/findings/status.hpp"
#include "actors/console/inquiry/survival_check.hpp"
#include "actors/diagnosis/survival.hpp"
#include "messages/findings/kinds.hpp"
#include "messages/findings/published.hpp"

#include <algorithm>

namespace troupe::console {

static constexpr std::chrono::minutes ordinary_restart{2};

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
  const auto forecast = diagnosis::survival_of(s, faults_of(s, known), known.self, now);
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

static bool repeats_outage(const cluster::state& s, const finding& f) {
  using enum finding_kind;
  const bool says_down = is_failure(f.kind) || f.kind == not_promoted || f.kind == no_eligible_node ||
                         f.kind == resource_not_running || f.kind == resources_blocked || f.kind == shutdown_locked ||
                         f.kind == stopped_after_failure || f.kind == resource_waiting ||
                         f.kind == track_failed_on_holder || f.kind == no_carrier_on_holder;
  const auto is_down = [&](const resource_name& r) { return cluster::is_in_outage(s, r); };
  return says_down && (is_down(f.resource) || std::ranges::any_of(f.resources, is_down));
}

// A fenced node costs a vote, replicas and the next failover until it has booted. That is part of an ordinary failover.
static bool awaits_reboot(const cluster::state& s, stamp now) {
  return std::ranges::any_of(s.all<cluster::member_key>(), [&](const auto& row) {
    const auto* fenced = std::get_if<cluster::down>(&row.second.value.here);
    return fenced != nullptr && now < fenced->since + ordinary_reboot;
  });
}

// Alerts have the failed monitor, and get the result of the restart. A crash loop or a long restart is news.
static bool is_being_restarted(const cluster::state& s, stamp now, const finding& f) {
  const auto* failed = s.find(cluster::failure_key{f.resource, f.node});
  if (f.kind != finding_kind::resource_failed || failed == nullptr) return false;
  if (failed->value.count >= cluster::crashes_per_node || now >= failed->value.last + ordinary_restart) return false;
  const auto is_busy = [](const auto&, const cluster::holder& h) { return h.open || cluster::check_wait_of(h); };
  return cluster::any_holder_of(s, f.resource, is_busy) || s.find(cluster::notices_key{f.resource}) != nullptr;
}

// Nothing new is raised for what alerts know already, and nothing is cleared while its resource is down.
static void leave_to_outages(const cluster::state& s, stamp now, found_warnings& found) {
  const bool reboots = awaits_reboot(s, now);
  const bool any_down =
      std::ranges::any_of(s.all<cluster::outage_key>(), [](const auto& row) { return !row.second.value.is_over(); });
  std::erase_if(found.current, [&](const finding& f) {
    const auto identity = to_published(f);
    const auto is_same = [&](const auto& sent) { return sent.identity() == identity.identity(); };
    const bool waits = (reboots && urgency_of(f) == urgency::warning) || is_being_restarted(s, now, f) ||
                       (any_down && f.kind == finding_kind::failover_not_assured);
    return repeats_outage(s, f) || (waits && std::ranges::none_of(found.published, is_same));
  });
  for (const auto& sent : found.published)
    if (auto f = from_published(cluster::findings_key_of({}, command::finding_source::cluster), sent);
        repeats_outage(s, f))
      found.current.push_back(std::move(f));
}

found_warnings find_warnings(const cluster::state& s, stamp now, const own_knowledge& known) {
  found_warnings out;
  if (const auto* record = s.find(cluster::findings_key_of({}, command::finding_source::cluster)))
    out.published = record->value.items;
  auto wants_them = [](const config::alert& a) { return a.events.contains(config::alert_event::node); };
  if (std::ranges::none_of(s.config().value.alerts, wants_them)) return out;
  out.are_wanted = true;
  now = std::max(now, s.now());
  out.current = forecast_warnings(s, now, known);
  const auto sent_by_nodes = kinds_sent_by_nodes(s);
  for (auto& f : cluster_findings(s, now))
    if (urgency_of(f) <= urgency::warning && !sent_by_nodes.contains(f.kind) &&
        out.current.size() < command::max_published_findings)
      out.current.push_back(std::move(f));
  leave_to_outages(s, now, out);
  for (const auto& f : out.current)
    if (f.kind == finding_kind::track_failed && cluster::holder_on(s, f.resource, f.node) != nullptr)
      out.urgent.push_back(f);
  return out;
}

std::vector<finding> lasting_warnings(const found_warnings& found, const std::vector<finding>& before) {
  auto known = found.published;
  std::ranges::transform(before, std::back_inserter(known), to_published);
  std::ranges::transform(found.urgent, std::back_inserter(known), to_published);
  std::vector<finding> lasting;
  for (const auto& f : found.current) {
    const auto now = to_published(f);
    if (std::ranges::any_of(known, [&](const auto& old) { return old.identity() == now.identity(); }))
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
