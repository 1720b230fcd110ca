// Findings about the failures and actions of each resource. Resources that wait are handled in problems.cpp.
#include "actors/console/health/finders.hpp"
#include "actors/console/health/request_results.hpp"
#include "agents/ocf/exit_codes.hpp"
#include "messages/findings/kinds.hpp"

#include <fmt/format.h>

#include <map>
#include <set>
#include <span>

namespace troupe::console {

namespace resource_finder {

using command::directive_kind;

// The lists of a status by resource. Each can have tens of thousands of rows.
struct row_index {
  explicit row_index(const cluster_status& c) {
    for (const auto& f : c.failures) failures[f.resource].push_back(&f);
    for (const auto& s : c.services) {
      services[s.resource.text].push_back(&s);
      if (!s.group.empty()) services[s.group].push_back(&s);
    }
    for (const auto& d : c.directives)
      if (d.kind == directive_kind::maintenance) in_maintenance.insert(d.subject);
    for (const auto& w : c.waits)
      if (w.why == wait_reason::unmanaged) unmanaged.insert(w.resource);
    for (const auto& f : c.findings)
      if (f.kind == finding_kind::start_lost_node) lost_starts.emplace(f.resource, f.node);
  }

  std::map<resource_name, std::vector<const failure_line*>> failures;
  std::map<std::string, std::vector<const service_line*>> services; // also by group
  std::set<std::string> in_maintenance;
  std::set<resource_name> unmanaged;
  std::set<std::pair<resource_name, node_name>> lost_starts;
};

template <class Key, class Row>
std::span<const Row* const> rows_of(const std::map<Key, std::vector<const Row*>>& all, const Key& key) {
  const auto found = all.find(key);
  if (found == all.end()) return {};
  return found->second;
}

finding failed_on(const row_index& rows, finding_kind kind, const resource_name& r, const node_name& n,
                  std::int32_t exit_code) {
  finding f{
      .kind = kind, .node = n, .resource = r, .exit_code = exit_code, .result = agents::ocf::exit_text(exit_code)};
  for (const auto* past : rows_of(rows.failures, r)) {
    if (past->node != n) continue;
    f.count = past->count;
    f.cause = past->note;
  }
  return f;
}

void add_holder(const cluster_status& c, const row_index& rows, const holder_line& h, finding_list& out) {
  if (h.now == phase::stop_failed)
    out.push_back(failed_on(rows,
                            is_blocked_by_on_fail(c, h) ? finding_kind::on_fail_blocked : finding_kind::stop_failed,
                            h.resource, h.node, h.exit_code));
  if (!h.open) return;
  const bool online = has_presence(c, h.node, presence::joined);
  out.push_back({.kind = online ? finding_kind::action_running : finding_kind::action_unknown,
                 .node = h.node,
                 .resource = h.resource,
                 .action = h.open});
}

void add_multiple_active(const cluster_status& c, const row_index& rows, const service_line& s, finding_list& out) {
  const bool unmanaged = !s.managed || rows.unmanaged.contains(s.resource);
  finding f{.kind = unmanaged ? finding_kind::multiple_active_unmanaged : finding_kind::multiple_active,
            .resource = s.resource};
  for_each_holder(c, s.resource, [&](const holder_line& h) {
    const bool has_ended = h.now == phase::failed && h.exit_code == static_cast<int>(agents::ocf::code::not_running);
    if (h.now != phase::starting && !has_ended) f.nodes.push_back(h.node);
  });
  out.push_back(std::move(f));
}

// A failure is reported throughout the cycle of stop, pause and retry, until the resource is healthy or has moved.
void add_current_failure(const cluster_status& c, const row_index& rows, const service_line& s, finding_list& out) {
  if (s.now == service_state::good || s.now == service_state::stopped || s.now == service_state::left_alone) return;
  bool unclean = false;
  std::vector<node_name> failed_now;
  for_each_holder(c, s.resource, [&](const holder_line& h) {
    unclean = unclean || h.now == phase::stop_failed || h.now == phase::unknown;
    if (h.now == phase::failed) failed_now.push_back(h.node);
  });
  if (unclean) return; // reported with its node
  const bool no_node_left = s.now == service_state::nowhere && s.needs_resource.empty();
  const failure_line* newest = nullptr;
  for (const auto* each : rows_of(rows.failures, s.resource)) {
    const auto& f = *each;
    if (newest != nullptr && f.last < newest->last) continue;
    const auto place = std::ranges::find(s.places, f.node, &command::placement::node);
    const bool placed = place != s.places.end();
    const bool start = f.failed_starts > 0 && (placed || no_node_left);
    const bool promote = f.failed_promotes > 0 &&
                         (s.now == service_state::not_promoted || (placed && place->role == config::role::promoted));
    if (start || promote || s.again || std::ranges::count(failed_now, f.node) > 0) newest = &f;
  }
  if (newest == nullptr || rows.lost_starts.contains({s.resource, newest->node})) return;
  const auto kind = newest->failed_starts > 0     ? finding_kind::start_failed
                    : newest->failed_promotes > 0 ? finding_kind::promote_failed
                                                  : finding_kind::resource_failed;
  out.push_back(failed_on(rows, kind, s.resource, newest->node, newest->exit_code));
}

void add_unmanaged(const cluster_status& c, const row_index& rows, const wait_line& w, finding_list& out) {
  const holder_line* instance = nullptr;
  for_each_holder(c, w.resource, [&](const holder_line& h) {
    if (h.node == w.node && h.ordinal == w.ordinal) instance = &h;
  });
  if (instance != nullptr && instance->now != phase::failed) return;
  finding f{.kind = finding_kind::down_unmanaged, .node = w.node, .resource = w.resource};
  if (instance != nullptr) f = failed_on(rows, f.kind, w.resource, w.node, instance->exit_code);
  const auto lines = rows_of(rows.services, w.resource.text);
  for (const auto& subject : {std::string{}, w.resource.text, w.node.text, lines.empty() ? "" : lines[0]->group}) {
    if (!rows.in_maintenance.contains(subject)) continue;
    f.kind = finding_kind::down_in_maintenance;
    f.name = subject;
    f.resources = {w.resource};
    break;
  }
  out.push_back(std::move(f));
}

// The maintenance that keeps the resource from moving to the node.
const directive_line* maintenance_against_move(const cluster_status& c, const service_line& s, const node_name& to) {
  std::vector<std::string> subjects{"", s.group, s.resource.text, to.text};
  for (const auto& p : s.places) subjects.push_back(p.node.text);
  for (const auto& subject : subjects)
    if (const auto* found = find_directive(c, directive_kind::maintenance, subject)) return found;
  return nullptr;
}

// For a promotable resource, a move applies to the promoted instance.
bool is_behind(const cluster_status& c, const resource_name& resource, const node_name& node) {
  const auto set = std::ranges::find(c.sync_sets, resource, &replication::sync_set::resource);
  if (set == c.sync_sets.end() || !std::ranges::binary_search(set->instances, node)) return false;
  const auto lag = std::ranges::find(set->lags, node, &replication::lag::node);
  return lag == set->lags.end() || lag->behind > 0;
}

void add_move(const cluster_status& c, const row_index& rows, const directive_line& d, finding_list& out) {
  const auto lines = rows_of(rows.services, d.subject);
  const auto elsewhere = std::ranges::find_if(lines, [&](const service_line* s) {
    const auto counts = [&](const auto& p) { return !s->promotable || p.role == config::role::promoted; };
    return std::ranges::any_of(s->places, counts) &&
           std::ranges::none_of(s->places, [&](const auto& p) { return p.node == d.to && counts(p); });
  });
  if (elsewhere == lines.end()) return;
  const auto kind = !has_presence(c, d.to, presence::joined) ? finding_kind::move_target_offline
                    : find_directive(c, directive_kind::standby, d.to.text) != nullptr
                        ? finding_kind::move_target_standby
                        : finding_kind::move_blocked;
  auto& f =
      out.emplace_back(finding{.kind = kind, .node = d.to, .resource = (*elsewhere)->resource, .name = d.subject});
  if (kind != finding_kind::move_blocked) return;
  if (const auto* ban = ban_against_move(c, d.subject, d.to)) {
    f.what = fmt::format("Cannot move {0} to {1}: {2} is banned from {3}{1}", d.subject, d.to.text, ban->subject,
                         ban->role == config::role::promoted ? "promotion on " : "");
    f.next_command = fmt::format("troupe unban {} {}", ban->subject, d.to.text);
  } else if (const auto* held = maintenance_against_move(c, **elsewhere, d.to)) {
    f.what = fmt::format("Cannot move {} to {}: {} is in maintenance", d.subject, d.to.text,
                         held->subject.empty() ? "the cluster" : held->subject);
    f.next_command = "troupe maintenance off" + (held->subject.empty() ? "" : " " + held->subject);
  } else if (is_behind(c, f.resource, d.to)) {
    f.what = fmt::format("Cannot move {} to {}: the replica there has not caught up", d.subject, d.to.text);
    f.next_command = "troupe why " + f.resource.text;
  } else if (!(*elsewhere)->managed) {
    f.what = fmt::format("Cannot move {} to {}: {} is unmanaged", d.subject, d.to.text, f.resource.text);
    return;
  } else {
    return;
  }
  f.way_out = fmt::format("Run `{}`, or cancel with `troupe unmove {}`", f.next_command, d.subject);
}

// No operator asked for this directive, so its effect is a problem. A directive can outlive its subject.
void add_failure_policy(const cluster_status& c, const row_index& rows, const directive_line& d, finding_list& out) {
  if (d.kind == directive_kind::target_role && rows.services.contains(d.subject))
    out.push_back({.kind = finding_kind::stopped_after_failure,
                   .resource = resource_name{d.subject},
                   .name = d.owner,
                   .cause = d.note});
  if (d.kind == directive_kind::standby && has_presence(c, node_name{d.subject}, presence::joined))
    out.push_back({.kind = finding_kind::standby_after_failure, .node = node_name{d.subject}, .cause = d.note});
}

} // namespace resource_finder

void add_resource_findings(const cluster_status& c, finding_list& out) {
  using namespace resource_finder;
  const row_index rows(c);
  for (const auto& h : c.holders) add_holder(c, rows, h, out);
  for (const auto& o : c.overdue)
    if (o.reachable)
      out.push_back({.kind = finding_kind::action_overdue,
                     .node = o.node,
                     .resource = o.resource,
                     .action = o.action,
                     .time = o.age});
  for (const auto& s : c.services) {
    if (s.too_many) add_multiple_active(c, rows, s, out);
    add_current_failure(c, rows, s, out);
    const auto is_unproven = [&](const finding& f) {
      return f.kind == finding_kind::primary_unproven && f.resource == s.resource;
    };
    if (s.now == service_state::not_promoted && std::ranges::none_of(c.findings, is_unproven))
      out.push_back({.kind = finding_kind::not_promoted, .resource = s.resource});
    if (s.now == service_state::due) out.push_back({.kind = finding_kind::action_scheduled, .resource = s.resource});
  }
  for (const auto& w : c.waits)
    if (w.why == wait_reason::unmanaged) add_unmanaged(c, rows, w, out);
  for (const auto& d : c.directives) {
    if (d.kind == directive_kind::move) add_move(c, rows, d, out);
    if (d.origin.kind == command::origin_kind::failure_policy) add_failure_policy(c, rows, d, out);
  }
}

} // namespace troupe::console
