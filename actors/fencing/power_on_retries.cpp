#include "actors/fencing/power_on_retries.hpp"

#include "actors/cluster/fencing/fence_conflicts.hpp"
#include "actors/cluster/fencing/plug_trust.hpp"
#include "actors/cluster/holdings.hpp"
#include "messages/config/trust.hpp"
#include "messages/console/console.hpp"
#include "messages/types/backoff.hpp"

#include <algorithm>

namespace troupe::fencing {

namespace power_on_detail {

using cluster::pending_power_on, cluster::plug_key, cluster::state;

duration pause_after(std::uint32_t failures) {
  if (failures >= max_quick_power_ons) return rare_power_on_pause;
  return backoff_delay(first_power_on_pause, std::max(failures, 1U) - 1, longest_power_on_pause);
}

bool is_needed(const state& s, const plug_key& plug, const pending_power_on& pending) {
  const auto* device = cluster::power_device_of(s.config().value, plug);
  const auto* target = cluster::member_of(s, plug.target);
  if (device == nullptr || target == nullptr || std::holds_alternative<cluster::left>(target->here)) return false;
  if (cluster::is_trusted(*target) && pending.failures >= max_power_ons_of_online_node) return false;
  // Somebody may be working on the machine.
  if (s.version_of(cluster::directive_key{command::directive_kind::maintenance, plug.target.text}) > pending.since)
    return false;
  return cluster::is_plug_distrusted(s, plug.device, plug.target) ? s.find(plug)->value.distrust->survived_off
                                                                  : device->reboot;
}

// After an interrupted attempt, the next attempt decides about the power of a node that does not answer.
bool awaits_fencing(const state& s, const plug_key& plug, const pending_power_on& pending) {
  const auto* target = cluster::member_of(s, plug.target);
  return pending.failures == 0 && target != nullptr && !cluster::is_trusted(*target) && !cluster::is_away(*target);
}

std::vector<node_name> able_nodes(const state& s, const plug_key& plug) {
  const auto* device = cluster::power_device_of(s.config().value, plug);
  std::vector<node_name> able;
  for (const auto& [key, member] : s.all<cluster::member_key>())
    if (key.node != plug.target && cluster::can_execute_fencing(s, key.node) &&
        (device == nullptr || config::uses_device(s.config().value, key.node, *device)))
      able.push_back(key.node);
  return able;
}

// The executor of the fencing has the first try. After a failure, the next node by name follows.
const node_name& whose_turn(const std::vector<node_name>& able, const pending_power_on& pending) {
  auto next = pending.failures == 0 ? std::lower_bound(able.begin(), able.end(), pending.executor)
                                    : std::upper_bound(able.begin(), able.end(), pending.executor);
  return next == able.end() ? able.front() : *next;
}

} // namespace power_on_detail

void power_on_retries::call(const cluster::plug_key& plug, aim what, orders::outputs& out) {
  started(plug);
  out.push_back(orders::order{
      plug.device, {.attempt = job_id, .what = what, .target = plug.target, .budget = duration{}, .yields = true}});
}

orders::outputs power_on_retries::over(instant now, log_index at, const device_name& device, const job_over& how) {
  using command::plug_event;
  const cluster::plug_key plug{how.what.target, device};
  orders::outputs out;
  if (how.opposite_state) {
    call(plug, aim::on, out);
  } else if (how.reached || !how.proves) {
    paces_.erase(plug);
    auto event = how.reached && how.what.what == aim::on ? plug_event::powered_on : plug_event::power_on_dropped;
    out.push_back(orders::report_of(self_, {device, plug.target, event}));
  } else {
    auto& p = paces_[plug];
    if (!p.unrecorded) p.unrecorded = cluster::pending_power_on{at, self_};
    if (!is_ours(how.what)) p.attempt = how.what.attempt;
    p.calling = false;
    p.due = now + power_on_detail::pause_after(++p.unrecorded->failures);
    out.push_back(orders::report_of(
        self_, {device, plug.target, plug_event::power_on_failed, {}, 0, console::cut(how.note, command::max_note)}));
  }
  return out;
}

void power_on_retries::failure_is_recorded(const cluster::plug_key& plug) {
  if (auto found = paces_.find(plug); found != paces_.end()) found->second.unrecorded.reset();
}

void power_on_retries::record_changed(instant now, const cluster::plug_key& plug, const cluster::plug_record* record) {
  if (record != nullptr && record->power_on) {
    paces_[plug].due = now + power_on_detail::pause_after(record->power_on->failures);
    paces_[plug].waits_since.reset();
  } else if (auto found = paces_.find(plug);
             found != paces_.end() && !found->second.calling && !found->second.unrecorded) {
    paces_.erase(found);
  }
}

orders::outputs power_on_retries::look(instant now, const cluster::state& s, session_id session) {
  orders::outputs out;
  std::vector<cluster::plug_key> ended;
  for (auto& [plug, p] : paces_) {
    if (p.calling || now < p.due) continue;
    p.due = now + first_power_on_pause;
    const auto* record = s.find(plug);
    auto pending = record != nullptr && record->value.power_on ? record->value.power_on : p.unrecorded;
    if (!pending) {
      ended.push_back(plug);
      continue;
    }
    if (!p.waits_since) p.waits_since = now;
    auto able = power_on_detail::able_nodes(s, plug);
    bool our_turn = cluster::acting_session(s, self_) == session && std::ranges::count(able, self_) > 0 &&
                    (power_on_detail::whose_turn(able, *pending) == self_ || now >= *p.waits_since + power_on_turn);
    const auto* attempt = s.find(cluster::attempt_key{plug.target});
    const bool is_being_fenced =
        attempt != nullptr && attempt->value.ended == cluster::attempt::end::open && attempt->value.id != p.attempt;
    if ((!p.unrecorded && !our_turn) || is_being_fenced || power_on_detail::awaits_fencing(s, plug, *pending)) continue;
    if (power_on_detail::is_needed(s, plug, *pending)) {
      call(plug, cluster::acting_session(s, plug.target) ? aim::confirm_on : aim::on, out);
    } else {
      ended.push_back(plug);
      out.push_back(orders::report_of(self_, {plug.device, plug.target, command::plug_event::power_on_dropped}));
    }
  }
  for (const auto& plug : ended) paces_.erase(plug);
  return out;
}

std::optional<instant> power_on_retries::next_look() const {
  std::optional<instant> first;
  for (const auto& [plug, p] : paces_)
    if (!p.calling) first = std::min(first.value_or(p.due), p.due);
  return first;
}

} // namespace troupe::fencing
