#include "actors/history/describe.hpp"

#include "messages/config/secret_reference.hpp"
#include "messages/config/storage_fencing.hpp"
#include "messages/console/procedure_text.hpp"
#include "messages/findings/published.hpp"
#include "messages/operations/text.hpp"
#include "messages/promotion.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>

namespace troupe::history {

using namespace console;

namespace typed {

using kind = event_kind;

event_result result_of(config::proof_kind k) {
  switch (k) {
  case config::proof_kind::power: return event_result::power;
  case config::proof_kind::reboot: return event_result::reboot;
  case config::proof_kind::storage: return event_result::storage;
  case config::proof_kind::watchdog: return event_result::watchdog;
  case config::proof_kind::operator_word: return event_result::confirmed;
  case config::proof_kind::assumed: return event_result::assumed;
  }
  return event_result::none;
}

event_result result_of(config::role r) {
  switch (r) {
  case config::role::stopped: return event_result::stopped;
  case config::role::started: return event_result::started;
  case config::role::promoted: return event_result::promoted;
  case config::role::unpromoted: return event_result::unpromoted;
  }
  return event_result::none;
}

struct of_item {
  event_data operator()(const command::act_done& d) const {
    static constexpr std::array ends{event_result::ok, event_result::failed, event_result::cancelled,
                                     event_result::stuck};
    auto end = ends.at(static_cast<std::size_t>(d.end));
    if (d.end == command::act_end::not_run && d.exit_code != 0) end = event_result::not_run;
    return {.kind = kind::action_result, .result = end, .request = d.act, .exit_code = d.exit_code, .cause = d.note};
  }
  event_data operator()(const command::probed& p) const {
    static constexpr std::array found{event_result::stopped, event_result::started, event_result::promoted,
                                      event_result::failed};
    return {
        .kind = kind::probe_result, .result = found.at(static_cast<std::size_t>(p.found)), .exit_code = p.exit_code};
  }
  event_data operator()(const command::monitored& m) const {
    auto found = m.healthy ? event_result::ok : event_result::failed;
    return {.kind = kind::monitor_result, .result = found, .exit_code = m.exit_code, .cause = m.note};
  }
  event_data operator()(const command::reloaded& r) const {
    auto result = r.ok ? event_result::ok : event_result::failed;
    return {.kind = kind::reload_result, .result = result, .exit_code = r.exit_code, .cause = r.note};
  }
  event_data operator()(const command::checked& c) const {
    if (c.result == command::check_result::pending) return {.kind = kind::check_pending, .cause = c.note};
    return {.kind = kind::check_result,
            .action = c.after == command::check_after::start     ? event_action::start
                      : c.after == command::check_after::promote ? event_action::promote
                                                                 : event_action::none,
            .result = c.result == command::check_result::passed ? event_result::ok : event_result::failed,
            .exit_code = c.exit_code,
            .cause = c.note};
  }
  event_data operator()(const command::notified& n) const {
    event_data d{.kind = kind::notify_result, .request = n.round};
    if (n.failed) d.result = event_result::failed;
    return d;
  }
  event_data operator()(const replication::report& r) const { return std::visit(*this, r.what); }
  event_data operator()(const replication::primary_report& p) const {
    if (!p.members.empty()) return {.kind = kind::sync_set_requested, .nodes = p.members};
    event_data d{.kind = kind::replica_lag};
    for (const auto& each : p.lags) {
      d.nodes.push_back(each.node);
      d.value += (d.value.empty() ? "" : ", ") + each.node.text + " " + std::to_string(each.behind) + " " + each.unit;
    }
    d.value = cut(d.value, max_noted);
    return d;
  }
  event_data operator()(const replication::copy_state& c) const {
    return {.kind = kind::copy_state, .value = activity_text(c), .cause = c.obstacle};
  }
  event_data operator()(const replication::position_report& p) const {
    return {.kind = kind::position_result,
            .result = p.error.empty() ? event_result::ok : event_result::failed,
            .value = p.value ? std::to_string(*p.value) : std::string(),
            .cause = p.error};
  }
};

event_data of_host(const command::host_status& h, const node_name& node) {
  if (!h.launch_error.empty()) return {.kind = kind::launch_fault, .node = node, .cause = h.launch_error};
  if (h.late_monitors.empty()) return {.kind = kind::host_healthy, .node = node};
  return {.kind = kind::monitors_late, .node = node, .resource = h.late_monitors.front()};
}

event_data of_evacuation(const command::evacuation& c) {
  using step = command::evacuation_state;
  event_data d{.kind = kind::evacuation_started, .node = c.node, .request = c.fenced, .cause = c.problem};
  if (!c.problem.empty()) {
    d.kind = kind::evacuation_failed;
  } else if (c.state == step::cleared) {
    d.kind = kind::evacuation_cleared;
  } else if (c.state == step::done || c.state == step::abandoned) {
    d.kind = kind::evacuation_ended;
    d.result = c.state == step::done ? event_result::ok : event_result::cancelled;
  }
  return d;
}

event_data of_attribute(const command::attribute_item& item) {
  if (item.value && item.name.starts_with(config::secret_attribute))
    return {.kind = kind::secret_set, .name = item.name.substr(config::secret_attribute.size())};
  return {.kind = item.value ? kind::attribute_set : kind::attribute_removed,
          .node = item.node,
          .resource = resource_name{cut(std::string(promoted_resource(item.name)), config::max_name)},
          .name = item.name,
          .value = cut(item.value.value_or(""), max_noted)};
}

event_data of_directive(const command::directive& c, bool subject_is_node) {
  auto subject = cut(c.subject, config::max_name); // a rejected request may name anything
  node_name node{subject};
  resource_name resource{subject};
  switch (c.kind) {
  case command::directive_kind::standby: return {.kind = c.lifted ? kind::standby_off : kind::standby_on, .node = node};
  case command::directive_kind::maintenance:
    return {.kind = c.lifted ? kind::maintenance_off : kind::maintenance_on,
            .node = subject_is_node ? node : node_name{},
            .resource = subject_is_node ? resource_name{} : resource,
            .name = subject};
  case command::directive_kind::target_role:
    if (c.lifted) return {.kind = kind::target_role_cleared, .resource = resource};
    return {.kind = kind::target_role_set, .result = result_of(c.role), .resource = resource};
  case command::directive_kind::move:
    return {.kind = c.lifted ? kind::move_cleared : kind::move_requested, .node = c.to, .resource = resource};
  case command::directive_kind::fence:
    return {.kind = c.lifted ? kind::fence_request_cancelled : kind::fence_requested, .node = node};
  case command::directive_kind::shutdown: return {.kind = kind::shutdown_requested};
  case command::directive_kind::ban:
    return {.kind = c.lifted ? kind::ban_cleared : kind::ban_set,
            .result = c.role == config::role::promoted ? event_result::promoted : event_result::none,
            .node = c.node,
            .resource = resource};
  case command::directive_kind::restart:
    return {.kind = c.lifted ? kind::restart_cancelled : kind::restart_requested, .node = c.node, .resource = resource};
  case command::directive_kind::rolling:
    if (c.lifted || !c.rolling) return {.kind = kind::rolling_ended};
    return {.kind = c.rolling->runner.empty() ? kind::rolling_stopped : kind::rolling_step,
            .node = c.rolling->remaining.at(0),
            .value = std::string(console::rolling_step_name(c.rolling->step))};
  }
  return {};
}

event_data of_change(const conf::change& c) {
  static constexpr std::array words{"added", "removed", "changed"};
  const auto name = cut(c.name, config::max_name);
  return {.kind = kind::config_changed,
          .node = node_name{c.section == "node" ? name : ""},
          .resource = resource_name{c.section == "resource" || c.section == "group" ? name : ""},
          .devices = c.section == "fence" ? std::vector{device_name{name}} : std::vector<device_name>{},
          .name = cut(c.subject, command::max_attribute_name),
          .value = words.at(static_cast<std::size_t>(c.kind)),
          .cause = fmt::format("{}", fmt::join(c.details, ", "))};
}

// Only the first join of a daemon has the reason `daemon_away`.
event_result result_of(absence away, reason why) {
  if (away == absence::none) return event_result::none;
  if (away == absence::reboot) return event_result::reboot;
  if (away == absence::planned) return event_result::started;
  return why == reason::daemon_away ? event_result::failed : event_result::ok;
}

event_data of_cell(kind is, const command::cell& at) {
  return {.kind = is, .instance = at.ordinal, .node = at.node, .resource = at.resource};
}

// Returns the data of the entry, and adds its parts to `out`.
struct of_command {
  event& out;
  const command_context& context;
  const operations::record* operation = context.operation.get();
  std::size_t bytes = 0;

  void add(event_data part) {
    part.cause = shortened(std::move(part.cause), max_noted);
    bytes += weight_of(part);
    if (out.parts.size() == max_event_parts || bytes > max_parts_bytes)
      ++out.parts_left_out;
    else
      out.parts.push_back(std::move(part));
  }

  event_data operator()(const command::node_joined& c) {
    return {.kind = kind::node_joined, .result = result_of(context.away, out.why), .node = c.node};
  }
  event_data operator()(const command::node_left& c) { return {.kind = kind::node_left, .node = c.node}; }
  event_data operator()(const command::detach& c) { return {.kind = kind::node_restarting, .node = c.node}; }
  event_data operator()(const command::suspected& c) {
    return {.kind = c.lifted ? kind::node_responding : kind::node_suspected, .node = c.node, .cause = c.evidence};
  }
  event_data operator()(const command::node_lost& c) {
    return {.kind = kind::node_lost, .node = c.node, .time = c.silence, .cause = c.evidence};
  }
  event_data operator()(const command::config_set& c) { return {.kind = kind::config_changed, .cause = c.note}; }
  event_data operator()(const command::directive& c) {
    auto d = of_directive(c, context.subject_is_node);
    if (context.subject_is_site && c.kind == command::directive_kind::standby) d = {.kind = d.kind, .name = c.subject};
    d.cause = c.note;
    return d;
  }
  event_data operator()(const command::cleanup& c) {
    return {.kind = kind::cleanup, .node = c.node, .resource = c.resource};
  }
  event_data operator()(const command::loss_accepted& c) {
    return {.kind = kind::loss_accepted, .node = c.node, .resource = c.resource};
  }
  event_data operator()(const command::assigned& c) {
    for (const auto& item : c.items) {
      event_data part{.kind = kind::resource_placed, .resource = item.resource};
      for (const auto& place : item.places) {
        part.nodes.push_back(place.node);
        if (place.role == config::role::promoted) part.promoted.push_back(place.node);
      }
      add(std::move(part));
    }
    return {.kind = kind::placement};
  }
  event_data operator()(const command::act& c) {
    auto d = of_cell(kind::action_requested, c.at);
    auto to = c.migrate_to;
    d.action = to ? event_action::migrate : action_of(c.action);
    if (to) d.nodes = {*to};
    return d;
  }
  event_data operator()(const command::withdraw& c) {
    auto d = of_cell(kind::action_cancel_requested, c.at);
    d.request = c.act;
    return d;
  }
  event_data operator()(const command::report& c) {
    for (const auto& item : c.items) add(data_of(item, c.node));
    if (c.host) add(of_host(*c.host, c.node));
    return {.kind = kind::report, .node = c.node};
  }
  event_data operator()(const command::fence_attempt& c) {
    return {.kind = kind::fence_started, .node = c.target, .nodes = {c.executor}, .level = c.level};
  }
  event_data operator()(const command::late_power_off& c) { return {.kind = kind::fence_may_complete, .node = c.target}; }
  event_data operator()(const command::plug_report& c) {
    static constexpr std::array events{kind::plug_distrusted,   kind::plug_distrusted, kind::plug_trusted,
                                       kind::fence_call_failed, kind::powered_on,      kind::power_on_failed,
                                       kind::power_on_cancelled, kind::supply_seen_on, kind::no_power_off_sent};
    return {.kind = events.at(static_cast<std::size_t>(c.event)), .node = c.target, .name = c.device.text, .cause = c.note};
  }
  event_data operator()(const command::fence_failed& c) {
    return {.kind = kind::fence_failed,
            .result = event_result::failed,
            .node = c.target,
            .request = c.attempt,
            .cause = c.note};
  }
  event_data operator()(const command::fence_proof& c) {
    return {.kind = kind::fenced, .result = result_of(c.kind), .node = c.target, .request = c.attempt, .cause = c.note};
  }
  event_data operator()(const command::lease& c) {
    return {.kind = kind::watchdog_renewed, .node = c.node, .time = c.lasts};
  }
  event_data operator()(const command::address_report& c) {
    const auto& expiry = context.expiry;
    if (!expiry) return std::visit([&](const auto& part) { return of_address(c.node, part); }, c.what);
    for (const auto& name : expiry->released)
      add({.kind = kind::address_released, .node = expiry->holder, .resource = name});
    return {
        .kind = kind::address_lease_expired, .node = expiry->holder, .nodes = expiry->voters, .time = expiry->length};
  }
  static event_data of_address(const node_name& voter, const address::lease_lapsed& c) {
    const auto what = c.withdrawn ? kind::address_lease_resumed : kind::address_lease_lapsed;
    return {.kind = what, .node = c.holder, .nodes = {voter}};
  }
  static event_data of_address(const node_name& node, const address::lease_confirmed&) {
    return {.kind = kind::address_lease_confirmed, .node = node};
  }
  event_data of_address(const node_name& author, const address::addresses_served& c) {
    for (const auto& each : c.addresses)
      if (each.is_served)
        add({.kind = kind::address_served, .node = c.holder, .resource = each.resource, .time = each.gap.downtime});
    if (c.holder == author) return {.kind = kind::addresses_served, .node = author};
    return {.kind = kind::addresses_observed, .node = c.holder, .nodes = {author}};
  }
  event_data of_address(const node_name& node, const address::tracking_results&) {
    for (const auto& each : context.failed_conditions) {
      const auto what = each.is_link ? kind::carrier_lost : kind::track_failed;
      add({.kind = what, .node = each.node.empty() ? node : each.node, .resource = each.resource, .cause = each.cause});
    }
    return {.kind = kind::address_tracking, .node = node};
  }
  event_data operator()(const command::voters_elected& c) {
    event_data d{.kind = kind::voters_changed};
    for (const auto& v : c.voters) d.nodes.push_back(v.node);
    return d;
  }
  event_data operator()(const command::calendars& c) {
    for (const auto& off : c.off) add({.kind = kind::clock_skew, .node = off.node, .time = off.by});
    return {.kind = kind::clocks_measured, .time = c.ahead};
  }
  event_data operator()(const command::level_set& c) {
    const auto* cause = out.node.empty() ? "the old data was imported" : "automatic, all nodes are upgraded";
    return {.kind = kind::level_raised, .level = c.level, .cause = out.user.empty() ? cause : ""};
  }
  event_data operator()(const command::denied& c) { return {.kind = kind::request_denied, .cause = c.what}; }
  event_data operator()(const command::quorum_regained& c) { return {.kind = kind::quorum_regained, .time = c.missing}; }
  event_data operator()(const command::tick&) { return {.kind = kind::timer_expired}; }
  event_data operator()(const command::storage_report& c) {
    static constexpr std::array steps{kind::storage_access_requested, kind::storage_access_granted,
                                      kind::storage_access_failed};
    return {.kind = steps.at(static_cast<std::size_t>(c.step)), .node = c.node, .cause = c.note};
  }
  event_data operator()(const command::token_created& c) {
    if (c.grant.is_for_api())
      return {.kind = kind::api_token_created,
              .time = c.lifetime,
              .name = command::id_of_token(c.key).text,
              .value = c.grant.api};
    return {.kind = kind::token_created,
            .node = c.grant.node,
            .time = c.lifetime,
            .name = command::id_of_token(c.key).text,
            .value = std::string(name_of(c.grant.role))};
  }
  event_data operator()(const command::token_revoked& c) { return {.kind = kind::token_revoked, .name = c.id.text}; }
  event_data operator()(const command::node_removal& c) { return {.kind = kind::node_removal_requested, .node = c.node}; }
  event_data operator()(const command::operation_requested& c) {
    const operations::record unstored{.what = c.what, .step = operations::first_step(c.what), .note = c.note};
    return operations::event_of(operation != nullptr ? *operation : unstored, operations::entry_kind::requested);
  }
  event_data operator()(const command::operation_cancelled& c) {
    if (operation == nullptr || operation->cancelled_by.empty())
      return {.kind = kind::operation_cancel_requested, .request = c.id, .name = c.kind};
    return operations::event_of(*operation, operations::entry_kind::cancelled);
  }
  event_data operator()(const command::operation_reported& c) {
    if (operation == nullptr) return {.kind = kind::operation_step, .request = c.id};
    return operations::event_of(*operation, operations::entry_kind::reported);
  }
  event_data operator()(const command::operation_advanced& c) {
    if (operation == nullptr) return {.kind = kind::operation_step, .request = c.id};
    if (!c.configuration) return operations::event_of(*operation, operations::entry_kind::advanced);
    out.user = cut(operation->owner, max_noted);
    return {.kind = kind::config_changed, .request = c.id, .cause = c.configuration->note};
  }
  event_data operator()(const command::evacuation& c) { return of_evacuation(c); }
  event_data operator()(const command::ticket_set& c) {
    return {.kind = kind::ticket_changed, .name = c.name, .value = std::string(name_of(c.state))};
  }
  event_data operator()(const command::fork_report& c) {
    return {.kind = kind::log_forked, .result = c.journal ? event_result::failed : event_result::ok, .node = c.node};
  }
  event_data operator()(const command::findings_changed& c) {
    const auto key = cluster::findings_key_of(c.node, c.source);
    auto add_all = [&](kind what, const std::vector<command::published_finding>& findings) {
      for (const auto& each : findings) {
        const auto f = console::describe(from_published(key, each));
        add({.kind = what, .node = f.node, .resource = f.resource, .name = each.kind, .cause = cut(f.what, max_noted)});
      }
    };
    add_all(kind::finding_cleared, c.cleared);
    add_all(kind::finding_raised, c.raised);
    return {.kind = kind::findings_changed, .node = c.node};
  }
  event_data operator()(const command::attribute_delayed&) { return {.kind = kind::attributes}; } // see is_for_people()
  event_data operator()(const command::alert_progress&) { return {.kind = kind::attributes}; } // see is_for_people()
  event_data operator()(const command::attributes& c) {
    for (const auto& item : c.items) // each node has its own copy of a secret
      if (auto part = of_attribute(item); part.kind != kind::secret_set || std::ranges::count(out.parts, part) == 0)
        add(std::move(part));
    return {.kind = kind::attributes};
  }
  event_data operator()(const command::secret_copies& c) { return (*this)(command::attributes{c.items}); }
  event_data operator()(const command::notice_begun& c) {
    return {.kind = kind::notify_started, .action = action_of(c.operation), .resource = c.resource};
  }
  event_data operator()(const command::notice_turned& c) {
    static constexpr std::array steps{kind::notify_pre_done, kind::notify_actions_done, kind::notify_post_done};
    return {.kind = steps.at(static_cast<std::size_t>(c.from)), .resource = c.resource, .request = c.round};
  }
};

// The causes that the author names, and the requests that the command answers.
std::vector<log_index> all_causes(const command::command& c, log_index request) {
  auto out = c.from.causes;
  out.push_back(request);
  if (const auto* report = std::get_if<command::report>(&c.what))
    for (const auto& item : report->items)
      if (const auto* done = std::get_if<command::act_done>(&item)) out.push_back(done->act);
  std::sort(out.begin(), out.end());
  out.erase(std::unique(out.begin(), out.end()), out.end());
  std::erase(out, log_index{});
  if (out.size() > max_event_causes) out.resize(max_event_causes);
  return out;
}

} // namespace typed

event_action action_of(config::action action) {
  static constexpr std::array actions{event_action::start, event_action::stop, event_action::promote,
                                      event_action::demote};
  return actions.at(static_cast<std::size_t>(action));
}

event_data data_of(const command::report_item& item, const node_name& node) {
  auto d = std::visit(typed::of_item{}, item);
  d.node = node;
  d.resource = std::visit([](const auto& i) { return i.resource; }, item);
  d.instance = std::visit([](const auto& i) { return i.ordinal; }, item);
  return d;
}

bool is_for_people(const command::command& c) {
  if (c.from.by.user && std::holds_alternative<command::tick>(c.what)) return false; // only orders a read
  if (std::holds_alternative<command::attribute_delayed>(c.what)) return false; // the change is shown when it applies
  if (const auto* step = std::get_if<command::operation_advanced>(&c.what)) // not what it only waits for
    return step->next.step || step->next.result || !step->next.effects.empty() || step->configuration;
  return c.from.by.user || !std::holds_alternative<command::alert_progress>(c.what);
}

event event_of(log_index at, const command::command& c, refusal refused, const command_context& context) {
  event e{.index = at,
          .at = c.from.at,
          .node = c.from.by.node.text,
          .user = cut(c.from.by.user.value_or(""), max_noted),
          .why = c.from.why,
          .refused = refused};
  typed::of_command describer{e, context};
  e.data = std::visit(describer, c.what);
  for (const auto& change : context.changes) describer.add(typed::of_change(change));
  if (context.is_clean) e.data.result = event_result::clean;
  e.data.devices = context.devices;
  e.data.cause = cut(std::move(e.data.cause), max_shown);
  e.causes = typed::all_causes(c, e.data.request);
  return e;
}

std::string describe(const command::body& what) {
  return text_of(event_of({}, {{}, what}, refusal::none));
}

} // namespace troupe::history
