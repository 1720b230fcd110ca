#include "actors/cluster/failures/crash_loops.hpp"
#include "actors/cluster/failures/lost_starts.hpp"
#include "actors/cluster/reload.hpp"
#include "actors/cluster/replication/positions.hpp"
#include "actors/cluster/reports/record_text.hpp"
#include "actors/console/findings/finders.hpp"
#include "actors/supervisor/survival/successor.hpp"
#include "agents/ocf/exit_codes.hpp"
#include "messages/config/model.hpp"
#include "messages/config/virtual_ip.hpp"
#include "messages/findings/kinds.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::console {

namespace resource_findings {

using cluster::failure_key;
using cluster::instance_state;
using command::directive_kind;
using config::role;
using diagnosis::blocker_kind;
using diagnosis::instance;
using diagnosis::resource_condition;

class reporter {
public:
  explicit reporter(diagnosis::cluster_diagnosis& d)
    : d_(d)
    , s_(d.state()) {}

  resource_report run() && {
    std::set<std::string> shown_groups;
    for (const auto& r : s_.config().value.resources) {
      const auto& group = s_.model().group_of(r.name);
      if (group.empty())
        add_resource(r.name);
      else if (shown_groups.insert(group).second)
        for (const auto& member : s_.model().members(group)) add_resource(member);
    }
    for (const auto& [key, h] : s_.all<cluster::holder_key>())
      if (cluster::standing_of(s_, key.resource) == nullptr &&
          (out_.lines.empty() || out_.lines.back().resource != key.resource))
        add_resource(key.resource);
    for (auto& [request, f] : in_maintenance_) say(std::move(f));
    for (const auto& [key, d] : s_.all<cluster::directive_key>()) add_request(key, d.value);
    for (const auto& [key, f] : s_.all<failure_key>()) add_past_failure(key, f.value);
    add_instances();
    return std::move(out_);
  }

private:
  using enum finding_kind;

  void say(finding f) { add(out_.findings, std::move(f)); }

  void add_resource(const resource_name& r) {
    const auto root = d_.root_cause(r);
    const auto& c = d_.of(r);
    auto& line = out_.lines.emplace_back(c.line);
    if (root) line.cause = cause_of(*root);
    out_.waits.append_range(c.waits);
    for (const auto& each : c.instances) add_instance(c, each);
    for (const auto& node : c.left_down) add_left_down(c, node);
    if (line.too_many) add_multiple_active(c);
    if (c.failed_on && !is_lost_start({r, *c.failed_on})) {
      const auto& f = s_.find(failure_key{r, *c.failed_on})->value;
      say(failure(f.failed_starts > 0     ? start_failed
                  : f.failed_promotes > 0 ? promote_failed
                                          : resource_failed,
                  {r, *c.failed_on}, f.exit_code));
    }
    // The finding of a dependency that is at fault covers this resource too.
    if (line.now == service_state::not_promoted &&
        (c.blocked_by->kind != blocker_kind::dependency || line.cause->resource == r))
      out_.findings.push_back(with_cause({.kind = not_promoted, .resource = r}, *line.cause));
    if (line.now == service_state::due && !d_.knowledge().unled) say({.kind = action_scheduled, .resource = r});
  }

  [[nodiscard]] finding failure(finding_kind kind, const failure_key& at, std::int32_t exit_code) const {
    finding f{.kind = kind, .node = at.node, .resource = at.resource, .exit_code = exit_code};
    f.result = agents::ocf::exit_text(exit_code);
    if (const auto* past = s_.find(at)) {
      f.count = past->value.count > 0 ? past->value.count : past->value.failed_starts; // the count may have expired
      f.cause = shortened(cluster::failure_detail(past->value), max_noted);
    }
    return f;
  }

  void add_instance(const resource_condition& c, const instance& each) {
    const auto& r = c.line.resource;
    const auto is_untouched = [&](const auto& w) { return w.node == each.node && w.why == wait_reason::not_touched; };
    if (each.state == instance_state::stop_failed)
      say(failure(std::ranges::any_of(c.waits, is_untouched) ? on_fail_blocked : stop_failed, {r, each.node},
                  each.exit_code));
    if (each.action)
      say({.kind = cluster::acting_session(s_, each.node) ? action_running : action_unknown,
           .node = each.node,
           .resource = r,
           .action = each.action});
  }

  void add_multiple_active(const resource_condition& c) {
    const bool is_unmanaged =
        !c.line.managed || std::ranges::contains(c.waits, wait_reason::unmanaged, &wait_line::why);
    finding f{.kind = is_unmanaged ? multiple_active_unmanaged : multiple_active, .resource = c.line.resource};
    for (const auto& each : c.instances)
      if (each.state != instance_state::starting &&
          (each.state != instance_state::failed || each.exit_code != static_cast<int>(agents::ocf::code::not_running)))
        f.nodes.push_back(each.node);
    say(std::move(f));
  }

  // Stopped resources share a finding for each maintenance and node. A full one is followed by another.
  void add_left_down(const resource_condition& c, const node_name& node) {
    const auto& r = c.line.resource;
    const auto why = d_.maintenance_of(r, node);
    const auto there = std::ranges::find(c.instances, node, &instance::node);
    auto f = there != c.instances.end() ? failure(down_unmanaged, {r, node}, there->exit_code)
                                        : finding{.kind = down_unmanaged, .node = node, .resource = r};
    if (!why || why->kind == blocker_kind::unmanaged) return say(std::move(f));
    f.kind = down_in_maintenance;
    f.name = why->subject;
    f.resources = {r};
    if (there != c.instances.end()) return say(std::move(f));
    const auto [shared, is_new] = in_maintenance_.try_emplace({why->subject, node}, f);
    if (is_new) return;
    if (shared->second.resources.size() == max_finding_subjects) return say(std::exchange(shared->second, f));
    shared->second.resources.push_back(r);
  }

  // No operator asked for the request of a failure policy, so its effect is a problem. It can outlive its subject.
  void add_request(const cluster::directive_key& key, const cluster::directive& d) {
    if (key.kind == directive_kind::move) add_move(key.subject, d.to);
    if (d.origin.kind != command::origin_kind::failure_policy) return;
    if (key.kind == directive_kind::target_role && !s_.model().members(key.subject).empty())
      say({.kind = stopped_after_failure, .resource = resource_name{key.subject}, .name = d.owner, .cause = d.note});
    if (key.kind == directive_kind::standby && cluster::acting_session(s_, node_name{key.subject}))
      say({.kind = standby_after_failure, .node = node_name{key.subject}, .cause = d.note});
  }

  // The move of a promotable resource applies to its primary.
  void add_move(const std::string& subject, const node_name& to) {
    const auto members = s_.model().members(subject);
    const auto elsewhere = std::ranges::find_if(members, [&](const resource_name& r) {
      const auto& line = d_.of(r).line;
      const auto counts = [&](const auto& p) { return !line.promotable || p.role == role::promoted; };
      return std::ranges::any_of(line.places, counts) &&
             std::ranges::none_of(line.places, [&](const auto& p) { return p.node == to && counts(p); });
    });
    if (elsewhere == members.end()) return;
    auto why = d_.obstacle({.kind = directive_kind::move, .subject = subject, .to = to});
    if (const auto* set = cluster::sync_set_of(s_, *elsewhere);
        !why && set && std::ranges::contains(set->instances, to))
      if (const auto* lag = cluster::lag_of(*set, to); lag == nullptr || lag->behind > 0)
        why = {blocker_kind::lagging, *elsewhere, to};
    const auto is = [&](blocker_kind kind) { return why && why->kind == kind; };
    auto f = describe({.kind = is(blocker_kind::node_offline) ? move_target_offline
                               : is(blocker_kind::standby)    ? move_target_standby
                                                              : move_blocked,
                       .node = to,
                       .resource = *elsewhere,
                       .name = subject});
    if (why && f.kind == move_blocked) {
      const auto cause = cause_of(*why);
      f.what = fmt::format("Cannot move {} to {}: {}", subject, to.text, cause.what);
      if (!cause.next_command.empty()) f.next_command = cause.next_command;
      f.way_out = fmt::format("Run `{}`, or cancel with `troupe unmove {}`", f.next_command, subject);
    }
    say(std::move(f));
  }

  // Reported until the resource has the role again: on some node or, for a clone that is assigned there, on this one.
  bool is_lost_start(const failure_key& at) {
    const auto& f = s_.find(at)->value;
    if (f.lost_starts == 0 || cluster::standing_of(s_, at.resource) == nullptr) return false;
    const auto& c = d_.of(at.resource);
    const auto needed = cluster::losses_during(f, config::action::start) > 0 ? role::started : role::promoted;
    const auto is_missing = [&](const command::placement& p) {
      if (needed == role::promoted ? p.role != needed : c.line.places.size() > 1 && p.node != at.node) return false;
      return std::ranges::none_of(c.instances, [&](const instance& i) {
        const bool is_up = i.state == instance_state::checking || works(i.state);
        return i.node == p.node && is_up && (needed == role::started || (i.role == needed && !i.action));
      });
    };
    return c.line.managed && std::ranges::any_of(c.line.places, is_missing);
  }

  // A failure can keep a resource from a node long after its recovery.
  void add_past_failure(const failure_key& at, const cluster::failures& f) {
    if (is_lost_start(at))
      say({.kind = start_lost_node,
           .node = at.node,
           .resource = at.resource,
           .action =
               cluster::losses_during(f, config::action::start) > 0 ? config::action::start : config::action::promote,
           .count = f.lost_starts});
    const auto* r = cluster::configured_definition(s_, at.resource);
    if (r == nullptr || f.count == 0 || !cluster::acting_session(s_, at.node)) return;
    const auto report = [&](finding_kind kind) { say(failure(kind, at, f.exit_code)); };
    const auto has_reached = [&](std::uint32_t threshold) { return threshold > 0 && f.count >= threshold; };
    if (r->promotable && has_reached(r->promotable->failure_threshold)) report(promotion_banned);
    const auto& c = d_.of(at.resource);
    if (std::ranges::contains(c.instances, at.node, &instance::node) ||
        std::ranges::contains(c.line.places, at.node, &command::placement::node))
      return;
    if (supervisor::judge_successor(s_, at.resource, at.node, role::started) == supervisor::takeover::cannot_run)
      report(resource_cannot_run);
    else if (has_reached(r->failure_threshold))
      report(failure_threshold_reached);
    else if (f.failed_starts > 0)
      report(node_avoided);
    else if (cluster::crash_penalty(s_, at, f) > 0)
      report(crashes_avoided);
  }

  // Nothing reliably tells which processes belong to an adopted instance: many services overwrite or clear their
  // environment. So they cannot be moved into its cgroup. A systemd unit has its own, and an address has no processes.
  [[nodiscard]] bool is_adopted(const cluster::holder_key& key, const cluster::holder& h) const {
    if (!h.found || h.open || !cluster::acting_session(s_, key.node) || cluster::is_stray(s_, key)) return false;
    const auto& started_as = *cluster::definition_of(s_, key.resource, h.definition);
    return started_as.managed && started_as.agent.standard != "systemd" && !config::is_address(started_as);
  }

  void add_instances() {
    std::map<finding_kind, std::pair<std::set<node_name>, std::set<resource_name>>> shared;
    const auto note = [&](finding_kind kind, const cluster::holder_key& key) {
      shared[kind].first.insert(key.node);
      shared[kind].second.insert(key.resource);
    };
    for (const auto& [key, found] : s_.all<cluster::holder_key>()) {
      const auto& h = found.value;
      if (!std::holds_alternative<cluster::running>(h.now)) continue;
      const auto* r = cluster::configured_definition(s_, key.resource);
      if (r != nullptr && r->monitored && r->monitors.empty()) note(not_monitored, key);
      if (is_adopted(key, h)) note(resource_adopted, key);
      if (const auto* wait = cluster::check_wait_of(h); wait && !h.open && cluster::acting_session(s_, key.node))
        say({.kind = check_pending, .node = key.node, .resource = key.resource, .cause = wait->error});
    }
    for (const auto& key : cluster::due_reloads(s_)) note(reload_pending, key);
    for (const auto& [kind, on] : shared)
      say({.kind = kind, .nodes = {std::from_range, on.first}, .resources = {std::from_range, on.second}});
    const auto& known = d_.knowledge();
    finding stopped{.kind = stopped_without_quorum, .node = known.self, .cause = known.stopped.why};
    for (const auto& [resource, ordinal] : known.stopped.instances) stopped.resources.push_back(resource);
    if (!stopped.resources.empty()) say(std::move(stopped));
  }

  diagnosis::cluster_diagnosis& d_;
  const cluster::state& s_;
  resource_report out_;
  std::map<std::pair<std::string, node_name>, finding> in_maintenance_;
};

} // namespace resource_findings

resource_report report_resources(diagnosis::cluster_diagnosis& d) {
  return resource_findings::reporter(d).run();
}

void add_overdue_actions(cluster_status& out, const diagnosis::cluster_diagnosis& d, stamp now) {
  const auto& s = d.state();
  for (const auto& [key, found] : s.all<cluster::holder_key>()) {
    const auto& open = found.value.open;
    const auto* defined = open ? cluster::definition_of(s, key.resource, found.value.definition) : nullptr;
    if (defined == nullptr || d.sightings().contains(key.resource)) continue;
    const auto limit = timeout_of(*defined, open->action);
    const auto age = now - open->since;
    const auto& m = *cluster::member_of(s, key.node);
    const bool reachable = m.boot == key.boot && cluster::acting_session(s, key.node);
    if (age <= limit || (reachable && !m.host.launch_error.empty())) continue; // the timeout begins with the launch
    out.overdue.push_back(
        {key.resource, key.ordinal, key.node, open->action, open->id, open->since, limit, reachable, age});
    if (reachable)
      add(out.findings, {.kind = finding_kind::action_overdue,
                         .node = key.node,
                         .resource = key.resource,
                         .action = open->action,
                         .time = age});
  }
}

finding with_cause(finding f, const resource_cause& cause) {
  const auto scope = diagnosis::row_of(cause).scope;
  if (scope != diagnosis::blocker_scope::request && scope != diagnosis::blocker_scope::node) return describe(f);
  f.cause = cause.what;
  f = describe(std::move(f));
  if (cause.next_command.empty()) return f;
  f.way_out = fmt::format("Run `{}`, or `{}` for details", cause.next_command, f.next_command);
  f.next_command = cause.next_command;
  return f;
}

} // namespace troupe::console
