#include "actors/supervisor/upgrade/level_raise.hpp"

#include "actors/cluster/attributes/level_attributes.hpp"
#include "actors/cluster/holdings.hpp"
#include "actors/cluster/operations/records.hpp"
#include "actors/cluster/rules/apply.hpp"
#include "actors/supervisor/actions/plan.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>

namespace troupe::supervisor {

namespace raise_detail {

// The stored value is the cluster time in milliseconds, followed by this text.
std::string session_suffix(const cluster::state& s) {
  return fmt::format(" for session {}", newest_session(s).value);
}

// Since when a node has been offline. Unset: all are online.
std::optional<stamp> first_absence(const cluster::state& s) {
  std::optional<stamp> first;
  const auto since = [&s](const auto& presence) {
    if constexpr (requires { presence.since; })
      return presence.since;
    else
      return s.now();
  };
  for (const auto& node : offline_nodes(s))
    first = std::min(first.value_or(s.now()), std::visit(since, cluster::member_of(s, node)->here));
  return first;
}

// A plan does not show what would happen to a resource in maintenance.
bool has_maintenance(const cluster::state& s) {
  return std::ranges::any_of(s.all<cluster::directive_key>(),
                             [](const auto& row) { return row.first.kind == command::directive_kind::maintenance; });
}

} // namespace raise_detail

bool can_raise_level(const cluster::state& s) {
  const auto is_old = [](const auto& row) {
    return row.second.value.configured && row.second.value.max_level < known_level;
  };
  return s.constitution().level < known_level && std::ranges::none_of(s.all<cluster::member_key>(), is_old);
}

bool is_level_held(const cluster::state& s) {
  const auto key = cluster::cluster_attribute_key(cluster::hold_level_attribute);
  const auto& configured = s.config().value.attributes;
  const auto in_file = configured.find(key.name);
  const auto* at_run_time = s.find(key);
  return (in_file != configured.end() && in_file->second != "false") ||
         (at_run_time != nullptr && at_run_time->value.value != "false");
}

session_id newest_session(const cluster::state& s) {
  session_id newest;
  for (const auto& [key, m] : s.all<cluster::member_key>())
    if (m.value.configured) newest = std::max(newest, m.value.session);
  return newest;
}

std::optional<stamp> stored_raise_time(const cluster::state& s) {
  const auto* found = s.find(cluster::cluster_attribute_key(cluster::level_raise_attribute));
  if (found == nullptr) return std::nullopt;
  const auto& text = found->value.value;
  const auto* const end = std::to_address(text.end());
  stamp::rep milliseconds = 0;
  const auto [rest, error] = std::from_chars(text.data(), end, milliseconds);
  if (error != std::errc{} || milliseconds < 0 || std::string_view(rest, end) != raise_detail::session_suffix(s))
    return std::nullopt;
  return stamp{stamp::duration{milliseconds}};
}

command::attributes store_raise_time(const cluster::state& s, stamp due) {
  const auto key = cluster::cluster_attribute_key(cluster::level_raise_attribute);
  const auto text = std::to_string(due.time_since_epoch().count()) + raise_detail::session_suffix(s);
  return {{{.lasts = key.lasts, .name = key.name, .value = text}}};
}

void raise_timer::observe(const cluster::state& s) {
  if (!can_raise_level(s)) {
    due_ = paused_at_ = std::nullopt;
    return;
  }
  const auto whole_period = s.now() + period_;
  const auto stored = stored_raise_time(s);
  auto due = std::min(due_.value_or(stored.value_or(whole_period)), whole_period);
  const auto absence = raise_detail::first_absence(s);
  if (paused_at_ && !absence) due += s.now() - *paused_at_;
  if (!paused_at_ || !absence) paused_at_ = absence;
  due_ = std::min(std::max(due, stored.value_or(due)), whole_period);
}

std::vector<node_name> offline_nodes(const cluster::state& s) {
  std::vector<node_name> out;
  for (const auto& [key, m] : s.all<cluster::member_key>())
    if (m.value.configured && !std::holds_alternative<cluster::joined>(m.value.here)) out.push_back(key.node);
  return out;
}

raise_obstacle obstacle_to_raise(const cluster::state& s, stamp now) {
  using enum raise_obstacle;
  if (!can_raise_level(s)) return not_upgraded;
  if (is_level_held(s)) return held;
  if (const auto due = stored_raise_time(s); !due || now < *due) return too_early;
  if (!offline_nodes(s).empty()) return node_offline;
  if (raise_detail::has_maintenance(s)) return maintenance;
  return cluster::open_operations(s).empty() ? none : operation;
}

raise_plan plan_raise(const cluster::state& s, stamp now) {
  now = std::max(now, s.now());
  const auto& planner = s.constitution().voters.front().node;
  const plan_question question{.now = now, .with_reasons = false};
  if (!make_plan(s, question, planner).steps.empty()) return {.is_busy = true};
  auto raised = s;
  const command::provenance from{.level = s.constitution().level, .at = now, .by = {planner}};
  const auto done = cluster::apply(raised, s.index().next(), {from, command::level_set{known_level}});
  if (done.answer.refused != refusal::none) return {.is_busy = true};
  const auto steps = make_plan(std::move(raised), question, planner).steps;
  const auto action = std::ranges::find(steps, step_kind::act, &planned_step::kind);
  return {.first_step = steps.empty() ? "" : (action != steps.end() ? *action : steps.front()).text};
}

} // namespace troupe::supervisor
