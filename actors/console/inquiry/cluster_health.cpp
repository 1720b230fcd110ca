#include "actors/console/inquiry/cluster_health.hpp"

#include "actors/cluster/ledger/status_view.hpp"
#include "actors/console/health/assessment.hpp"
#include "actors/console/inquiry/addresses/address_findings.hpp"
#include "actors/console/inquiry/addresses/pair_status.hpp"
#include "actors/console/inquiry/fencing/fence_order.hpp"
#include "actors/console/inquiry/fencing/plug_findings.hpp"
#include "actors/console/inquiry/operation_view.hpp"
#include "actors/console/inquiry/request_effects.hpp"
#include "actors/console/inquiry/resources/service_advice.hpp"
#include "actors/console/inquiry/resources/services.hpp"
#include "actors/console/inquiry/resources/sync_set_findings.hpp"
#include "actors/console/inquiry/secrets/outdated_secrets.hpp"
#include "actors/console/inquiry/secrets/unreadable_secrets.hpp"
#include "actors/console/inquiry/status_cache.hpp"
#include "actors/console/inquiry/weakness.hpp"
#include "messages/findings/kinds.hpp"

namespace troupe::console {

static void add_double_runs(cluster_status& out, const cluster::state& s) {
  for (const auto& [key, found] : s.all<cluster::double_run_key>())
    add(out.findings, {.kind = finding_kind::ran_twice,
                       .node = found.value.found_on,
                       .resource = key.resource,
                       .nodes = found.value.also_on});
}

cluster_status whole_status(const cluster::state& s, stamp now, const own_knowledge& known) {
  diagnosis::cluster_diagnosis d(s, known, now);
  status_cache unused;
  return whole_status(d, now, unused);
}

cluster_status whole_status(diagnosis::cluster_diagnosis& d, stamp now, status_cache& cache) {
  const auto& s = d.state();
  const auto analysis = cache.analysis(d, now);
  auto out = cluster::status_of(s, all_rows);
  out.services = analysis->resources.lines;
  out.waits = analysis->resources.waits;
  out.findings = analysis->resources.findings;
  add_overdue_actions(out, d, now);
  add_unfenced_nodes(out, s, now);
  add_weaknesses(out, s, now);
  for (auto& f : booting_nodes(s, now)) add(out.findings, std::move(f));
  add_address_findings(out, s, now);
  add_service_advice(out, s, now);
  add_sync_sets(out, s);
  add_double_runs(out, s);
  add_unreadable_secrets(out, s);
  add_outdated_secrets(out, s);
  add_request_effects(out, s);
  add_ordered_fencings(out, s, all_rows);
  add_operations(out, s, now);
  add_level_findings(out.findings, s, now, analysis->level_raise);
  out.findings.append_range(*cache.next_losses(s));
  correct_pair_status(out, d);
  cluster::show_dates(out, s, now);
  return out;
}

std::vector<finding> cluster_findings(const cluster::state& s, stamp now) {
  now = std::max(now, s.now());
  // The view of a follower that has joined, hears a leader, and has nothing of its own to report.
  node_status view{.session = session_id{}, .cluster = whole_status(s, now)};
  view.replica = {.as = part::follower, .leader = s.constitution().voters.front().node};
  return flattened(assess_health(view).problems);
}

} // namespace troupe::console
