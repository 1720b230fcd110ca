#include "actors/console/findings/status.hpp"

#include "actors/cluster/ledger/status_view.hpp"
#include "actors/cluster/requests/directive_claims.hpp"
#include "actors/cluster/rules/newest_request.hpp"
#include "actors/console/findings/assessment.hpp"
#include "actors/console/findings/finders.hpp"
#include "actors/console/inquiry/fence_order.hpp"
#include "actors/console/inquiry/listings.hpp"
#include "messages/config/model.hpp"
#include "messages/console/failovers.hpp"
#include "messages/findings/kinds.hpp"

#include <algorithm>

namespace troupe::console {

template <class Value>
std::shared_ptr<const Value> status_cache::find(const slot<Value>& in, const digest& state) {
  const std::lock_guard lock(mutex_);
  return in.state == state ? in.value : nullptr;
}

template <class Value>
void status_cache::store(slot<Value>& in, const digest& state, std::shared_ptr<const Value> value) {
  const std::lock_guard lock(mutex_);
  in.state = state;
  in.value.swap(value);
}

std::shared_ptr<const state_analysis> status_cache::analysis(diagnosis::cluster_diagnosis& d, stamp now) {
  const auto& s = d.state();
  if (auto known = d.is_local() ? nullptr : find(analysis_, s.content())) return known;
  state_analysis found{report_resources(d), plan_of_pending_raise(s, now)};
  add_conflicts(found.resources.findings, s.config().value);
  add_placement_findings(found.resources.findings, s, found.resources);
  auto made = std::make_shared<const state_analysis>(std::move(found));
  if (!d.is_local() && !std::ranges::contains(made->resources.lines, service_state::due, &service_line::now))
    store(analysis_, s.content(), made);
  return made;
}

std::shared_ptr<const std::vector<finding>> status_cache::next_losses(const cluster::state& s) {
  if (auto known = find(next_losses_, s.content())) return known;
  cluster_status found;
  add_next_losses(found, s);
  auto made = std::make_shared<const std::vector<finding>>(std::move(found.findings));
  store(next_losses_, s.content(), made);
  return made;
}

// The kernel stores no needless start, but a start can become needless when the configuration or its group changes.
static start_effect effect_of_start(const cluster::state& s, const cluster::directive_key& key,
                                    const cluster::directive& d) {
  if (key.kind != command::directive_kind::target_role || d.role == config::role::stopped) return start_effect::other;
  const auto& members = s.model().named(key.subject).members;
  if (members.empty() || !d.other_claims.empty()) return start_effect::other;
  if (cluster::rules::is_needless_start(s, cluster::request_for(key, d))) return start_effect::none;
  const auto is_stopped = [](const config::subject* m) { return m->as_resource->target == config::role::stopped; };
  return std::ranges::any_of(members, is_stopped) ? start_effect::overrides_configuration : start_effect::other;
}

static void add_request_effects(cluster_status& out, const cluster::state& s) {
  for (auto& line : out.directives) {
    const cluster::directive_key key{line.kind, line.subject, line.node};
    line.version = s.version_of(key);
    line.effect = effect_of_start(s, key, s.find(key)->value);
  }
}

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
  add_member_findings(out, s, now);
  add_published_findings(out, s);
  add_ticket_findings(out.findings, s);
  add_device_findings(out, s);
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
  correct_address_status(out, d);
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

replica_line line_of(const consensus::replica_status& s) {
  auto as = part::none;
  switch (s.now) {
  case consensus::role::learner: as = part::learner; break;
  case consensus::role::follower: as = part::follower; break;
  case consensus::role::candidate: as = part::candidate; break;
  case consensus::role::leader: as = part::leader; break;
  }
  return {as, s.leader, s.chosen, s.newest_known, s.snapshot};
}

void set_standings(std::vector<voter_line>& voters, const node_name& self, const consensus::replica_status& s) {
  bool told = s.now == consensus::role::leader || !s.leader.empty();
  for (auto& v : voters) {
    bool learns = std::find(s.learners.begin(), s.learners.end(), v.node) != s.learners.end();
    if (v.node == self)
      v.as = s.now == consensus::role::learner ? standing::learner : standing::votes;
    else if (told || learns)
      v.as = learns ? standing::learner : standing::votes;
    else
      v.as = standing::unknown;
  }
}

// A node without quorum cannot publish, so its own observation replaces the published one.
static void add_observed(node_status& out, const finding& f) {
  auto same = [&](const finding& old) { return old.kind == f.kind && old.node == f.node && old.device == f.device; };
  // The published finding about a target also names the other nodes that cannot fence it.
  if (out.cluster && f.kind == finding_kind::fence_target_failing && std::ranges::any_of(out.cluster->findings, same))
    return;
  if (out.cluster) std::erase_if(out.cluster->findings, same);
  add(out.findings, f);
}

// A daemon that starts knows no node until it has read its journal, and a new node may connect before it is added.
static void forget_early_rejections(node_status& out) {
  std::erase_if(out.refused, [&](const refused_line& r) {
    return r.kind == rejection_kind::unknown_node && std::ranges::any_of(out.cluster->members, [&](const auto& m) {
             return m.configured && m.node.text == r.last_who;
           });
  });
}

node_status joined_status(local_status local, std::optional<cluster_status> whole) {
  auto& out = local.status;
  out.cluster = std::move(whole);
  if (out.cluster) // a success without quorum cannot clear the published finding
    std::erase_if(out.cluster->findings,
                  [&](const finding& f) { return f.kind == finding_kind::hook_failed && f.node == out.node; });
  for (const auto& f : local.observed) add_observed(out, f);
  if (out.cluster) forget_early_rejections(out);
  if (local.replica) {
    out.replica = line_of(*local.replica);
    if (out.cluster) set_standings(out.cluster->voters, out.node, *local.replica);
  }
  if (out.cluster) out.last_failover = last_failover_of(out.cluster->outages);
  return std::move(out);
}

} // namespace troupe::console
