// What the scheduler cannot fix: conflicts, broken rules, missing tickets, and resources without a failover node.
#include "actors/cluster/attributes/conditions.hpp"
#include "actors/console/findings/finders.hpp"
#include "actors/diagnosis/forecast.hpp"
#include "actors/scheduler/native/conflicts.hpp"
#include "actors/scheduler/native/place_cluster.hpp"
#include "conf/conflicts/conflicts.hpp"
#include "messages/findings/kinds.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::console {

// Of each kind, so that they cannot crowd out an outage. `troupe check` lists all.
static constexpr std::size_t max_conflicts_shown = 8;

static finding finding_of_conflict(const conf::conflict& found) {
  using kind = conf::party::kind;
  bool first_is_resource = found.first.is == kind::resource && found.second.is != kind::resource;
  const auto& subject = first_is_resource ? found.first : found.second;
  const auto& other = first_is_resource ? found.second : found.first;
  finding f{.kind = finding_kind::fence_plug_shared, .cause = found.thing};
  if (subject.is == kind::plug) {
    f.device = subject.device;
    f.nodes = {node_name{other.name}, node_name{subject.name}};
    return f;
  }
  f.resource = resource_name{subject.name};
  if (other.is == kind::resource) {
    f.kind = finding_kind::resource_conflict;
    f.resources = {resource_name{other.name}};
  } else {
    f.kind = finding_kind::address_conflict;
    f.nodes = {node_name{other.name}};
    f.device = other.device;
  }
  return f;
}

void add_conflicts(std::vector<finding>& out, const config::cluster& c) {
  std::map<finding_kind, std::size_t> shown;
  for (const auto& each : conf::find_conflicts(c)) {
    if (each.first.is == each.second.is && each.first.name == each.second.name) continue; // its agent reports it
    if (auto f = finding_of_conflict(each); ++shown[f.kind] <= max_conflicts_shown) add(out, std::move(f));
  }
}

static constexpr std::size_t max_broken_rules_shown = 8; // so that they cannot crowd out an outage

static void add_search_limit(std::vector<finding>& out, const cluster::state& s,
                             const scheduler::placement_result& placed) {
  finding f{.kind = finding_kind::placement_search_limit};
  for (const auto r : placed.repairs.undecided) f.resources.push_back(s.config().value.resources[r].name);
  if (f.resources.empty()) return;
  f.resource = f.resources.front();
  add(out, std::move(f));
}

finding finding_of(const scheduler::offer& offered) {
  const auto& first = offered.moves.front();
  std::vector<std::string> others;
  for (auto move = offered.moves.begin() + 1; move != offered.moves.end(); ++move)
    others.push_back(
        fmt::format("{}{} to {}", move->is_primary ? "the primary of " : "", move->subject, move->to.text));
  const auto kind = first.is_primary  ? finding_kind::switchover_would_help
                    : first.needs_ban ? finding_kind::ban_would_help
                                      : finding_kind::move_would_help;
  return describe({.kind = kind,
                   .node = kind == finding_kind::ban_would_help ? first.from : first.to,
                   .resource = offered.resource,
                   .name = first.subject,
                   .cause = fmt::format("{}", fmt::join(others, " and "))});
}

void add_placement_findings(std::vector<finding>& out, const cluster::state& s, const resource_report& services) {
  auto broken = scheduler::broken_rules(s);
  broken.resize(std::min(broken.size(), max_broken_rules_shown));
  for (auto& each : broken)
    add(out, {.kind = finding_kind::constraint_broken,
              .node = std::move(each.node),
              .resource = std::move(each.resource),
              .cause = std::move(each.rule)});
  const auto is_down = [](const service_line& line) {
    return line.now == service_state::nowhere || line.now == service_state::not_promoted;
  };
  if (std::ranges::none_of(services.lines, is_down)) return;
  const auto placed = scheduler::place_cluster(s);
  add_search_limit(out, s, placed);
  for (const auto& each : scheduler::find_offers(s, placed)) out.push_back(finding_of(each));
}

// The resources and groups that are held, and with `true` those that are held promoted.
static std::set<std::pair<std::string, bool>> held_names(const cluster::state& s) {
  std::set<std::pair<std::string, bool>> held;
  for (auto& [key, h] : s.all<cluster::holder_key>()) {
    held.emplace(key.resource.text, false);
    if (h.value.role == config::role::promoted) held.emplace(key.resource.text, true);
  }
  for (auto& g : s.config().value.groups)
    for (auto& member : g.members)
      for (bool promoted : {false, true})
        if (held.contains({member.text, promoted})) held.emplace(g.name.text, promoted);
  return held;
}

// Without its ticket a resource may still be on its way down, or be frozen.
void add_ticket_findings(finding_list& out, const cluster::state& s) {
  const auto missed = cluster::missed_tickets(s);
  if (missed.empty()) return;
  const auto held = held_names(s);
  std::map<std::pair<std::string, finding_kind>, std::vector<resource_name>> affected;
  for (auto& [whose, ticket] : missed) {
    auto& name = whose.first;
    auto kind = held.contains(whose) ? finding_kind::active_without_ticket : finding_kind::ticket_not_granted;
    affected[{ticket, kind}].emplace_back(name);
  }
  for (auto& [key, names] : affected) add(out, {.kind = key.second, .name = key.first, .resources = names});
}

void add_next_losses(cluster_status& out, const cluster::state& s, std::size_t work) {
  const auto& c = s.config().value;
  const auto is_away = [&](auto& n) {
    return !cluster::acting_session(s, n.name) || cluster::has_own_standby(s, n.name);
  };
  if (s.all<cluster::failure_key>().empty() && std::ranges::none_of(c.nodes, is_away)) return;
  std::set<node_name> in_use;
  for (const auto& [key, a] : s.all<cluster::assignment_key>())
    for (const auto& p : a.value.places)
      if (cluster::acting_session(s, p.node)) in_use.insert(p.node);
  auto left = std::max<std::size_t>(1, work / std::max<std::size_t>(1, c.nodes.size() * c.resources.size()));
  auto copy = s;
  for (const auto& node : in_use) {
    if (left-- == 0) return add(out.findings, {.kind = finding_kind::failover_check_incomplete});
    if (const auto down = diagnosis::without_successor(copy, node); !down.empty())
      add(out.findings, {.kind = finding_kind::no_failover_node, .node = node, .resource = down[0], .resources = down});
  }
}

} // namespace troupe::console
