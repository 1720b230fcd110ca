// The records of plugs: which are wrong, which are proven, and which still have to be powered on
// (messages/command/plugs.hpp).
#include "actors/cluster/fencing/plug_proof.hpp"
#include "actors/cluster/fencing/plug_trust.hpp"
#include "actors/cluster/holdings.hpp"
#include "actors/cluster/rules/reprobe.hpp"
#include "actors/cluster/rules/rules.hpp"
#include "messages/config/storage_fencing.hpp"

namespace troupe::cluster::rules {

namespace plug_detail {

using command::plug_event;

template <class Change>
void change_plug(transaction& t, const plug_key& key, Change change) {
  const auto* before = t.now().find(key);
  auto record = before != nullptr ? before->value : plug_record{};
  const auto distrust = record.distrust;
  change(record);
  if (record.distrust && record.distrust != distrust) record.proven = 0;
  if (record != plug_record{})
    t.put(key, std::move(record));
  else
    t.erase(key);
}

// This bounds the number of records by the configuration.
void forget_removed_plugs(transaction& t) {
  std::vector<plug_key> removed;
  for (const auto& [key, row] : t.now().all<plug_key>())
    if (power_device_of(t.now().config().value, key) == nullptr) removed.push_back(key);
  for (const auto& key : removed) t.erase(key);
}

// A plug that was switched by mistake is on again afterwards, so a reading says nothing about it.
refusal check_good_reading(const state& s, const command::plug_report& c) {
  if (!is_plug_distrusted(s, c.device, c.target)) return refusal::nothing_changes;
  const auto& distrust = *s.find(plug_key{c.target, c.device})->value.distrust;
  if (distrust.since != c.about) return refusal::stale_if;
  return distrust.survived_off ? refusal::proof_not_accepted : refusal::none;
}

// The longest time from a loss of power until the log shows it, also if the node was the leader or boots at once.
stamp::duration victim_window(const state& s) {
  const auto& c = s.config().value;
  return std::chrono::ceil<stamp::duration>(3 * c.tolerate + c.restart_grace);
}

// The victim gets its power through the plug `switched`, so its own plugs of that level switch another machine.
void distrust_victim(transaction& t, const node_name& victim, log_index lost_boot, const plug_key& switched) {
  const auto& c = t.now().config().value;
  const auto* wrong = power_device_of(c, switched);
  if (wrong == nullptr || victim == switched.target) return;
  for (const auto& d : c.devices) {
    if (d.level != wrong->level || !config::switches_power_of(d, victim)) continue;
    if (is_plug_distrusted(t.now(), d.name, victim)) continue;
    change_plug(t, {victim, d.name}, [&](plug_record& plug) {
      plug.distrust = plug_distrust{.since = t.at(),
                                    .identity = plug_identity(d, victim),
                                    .survived_off = true,
                                    .went_down_with = switched.target,
                                    .lost_boot = lost_boot};
    });
  }
}

// The report can come after the loss. If the victim was the executor, it comes from a later attempt.
void distrust_earlier_victims(transaction& t, const plug_key& switched) {
  const auto& s = t.now();
  const auto* last = s.find(attempt_key{switched.target});
  if (last == nullptr) return;
  const auto from = last->value.opened_at - (last->value.failures > 0 ? victim_window(s) : stamp::duration{});
  for (const auto& lost_node : s.constitution().recent_losses) {
    const auto* m = member_of(s, lost_node.node);
    if (m == nullptr || lost_node.at < from) continue;
    const bool has_rebooted = m->session.value == m->boot.value; // if it is back: its last join brought a new boot
    if (!is_present(*m) || has_rebooted)
      distrust_victim(t, lost_node.node, is_present(*m) ? log_index{} : m->boot, switched);
  }
}

refusal check_no_off_sent(const state& s, const provenance& from, const command::plug_report& c) {
  const auto* a = s.find(attempt_key{c.target});
  if (a == nullptr || a->value.id != c.about || a->value.gate_without_off == stamp{}) return refusal::stale_if;
  if (from.by.node != a->value.executor) return refusal::not_its_own;
  return member_of(s, c.target)->acts_from > a->value.gate_without_off ? refusal::none : refusal::nothing_changes;
}

// The target may have lost its power through another plug: that of an earlier attempt, or of another node.
bool may_have_met_another_off(const state& s, const node_name& target, const attempt& tested) {
  return std::ranges::any_of(s.all<attempt_key>(), [&](const auto& each) {
    const auto& [key, other] = each;
    const auto* m = member_of(s, key.target);
    const bool may_land = m != nullptr && m->acts_from > tested.opened_at;
    if (key.target == target) return may_land;
    return other.value.ended == attempt::end::open || other.version > tested.id ||
           (may_land && (other.value.ended != attempt::end::proved || other.value.by_operator));
  });
}

} // namespace plug_detail

refusal check(const state& s, const provenance& from, const command::plug_report& c) {
  using command::plug_event;
  if (c.note.size() > command::max_note) return refusal::too_large;
  const auto* target = member_of(s, c.target);
  const auto* device = power_device_of(s.config().value, {c.target, c.device});
  bool is_same_plug = device != nullptr && plug_identity(*device, c.target) == c.identity;
  switch (c.event) {
  case plug_event::reads_off:
  case plug_event::survived_off:
    if (target == nullptr || !is_same_plug) return refusal::stale_config;
    return target->boot == c.about ? refusal::none : refusal::boot_gone; // else the answers may be the new boot's
  case plug_event::reads_on: return is_same_plug ? plug_detail::check_good_reading(s, c) : refusal::stale_config;
  case plug_event::supply_on:
    if (!is_same_plug) return refusal::stale_config;
    return was_seen_on(s, *device, c.target) ? refusal::nothing_changes : refusal::none;
  case plug_event::call_failed: {
    const auto* a = s.find(attempt_key{c.target});
    if (a == nullptr || a->value.id != c.about || a->value.ended != attempt::end::open) return refusal::attempt_closed;
    return from.by.node == a->value.executor ? refusal::none : refusal::not_its_own;
  }
  case plug_event::no_off_sent:
    return target != nullptr ? plug_detail::check_no_off_sent(s, from, c) : refusal::unknown_node;
  case plug_event::power_on_failed: return device != nullptr ? refusal::none : refusal::stale_config;
  case plug_event::powered_on:
  case plug_event::power_on_dropped: break;
  }
  return refusal::none;
}

void effect(transaction& t, const provenance& from, const command::plug_report& c) {
  using command::plug_event;
  if (c.event == plug_event::call_failed)
    return t.update(attempt_key{c.target}, [&](attempt& a) { a.last_error = c.note; });
  if (c.event == plug_event::no_off_sent) {
    const auto gate = t.now().find(attempt_key{c.target})->value.gate_without_off;
    return t.update(member_key{c.target}, [&](member& m) { m.acts_from = gate; });
  }
  plug_detail::change_plug(t, {c.target, c.device}, [&](plug_record& plug) {
    if (c.event == plug_event::reads_off || c.event == plug_event::survived_off) {
      bool survived_before = plug.distrust && plug.distrust->identity == c.identity && plug.distrust->survived_off;
      plug.distrust = plug_distrust{t.at(), c.identity, survived_before || c.event == plug_event::survived_off};
      if (c.event == plug_event::survived_off)
        plug.distrust->victims_until = t.now().now() + plug_detail::victim_window(t.now());
    } else if (c.event == plug_event::reads_on) {
      plug.distrust.reset();
    } else if (c.event == plug_event::supply_on) {
      plug.seen_on = c.identity;
    } else if (c.event == plug_event::power_on_failed) {
      if (!plug.power_on) plug.power_on = pending_power_on{t.at()};
      plug.power_on->executor = from.by.node;
      plug.power_on->last_error = c.note;
      ++plug.power_on->failures;
    } else {
      plug.power_on.reset();
    }
  });
  if (c.event == plug_event::survived_off) plug_detail::distrust_earlier_victims(t, {c.target, c.device});
  plug_detail::forget_removed_plugs(t);
}

void note_possible_victim(transaction& t, const node_name& node) {
  if (has_never_joined(t.now(), node)) return;
  for (const auto& [key, row] : std::map(t.now().all<plug_key>()))
    if (row.value.distrust && t.now().now() <= row.value.distrust->victims_until)
      plug_detail::distrust_victim(t, node, member_of(t.now(), node)->boot, key);
}

void clear_victim(transaction& t, const node_name& node, log_index boot) {
  for (const auto& [key, row] : std::map(t.now().all<plug_key>()))
    if (key.target == node && row.value.distrust && row.value.distrust->lost_boot == boot)
      plug_detail::change_plug(t, key, [](plug_record& plug) { plug.distrust.reset(); });
}

void share_distrust(transaction& t) {
  for (const auto& [key, row] : std::map(t.now().all<plug_key>())) {
    const auto distrust = row.value.distrust;
    for (const auto& d : t.now().config().value.devices)
      if (distrust && config::switches_power_of(d, key.target) && plug_identity(d, key.target) == distrust->identity &&
          !is_plug_distrusted(t.now(), d.name, key.target))
        plug_detail::change_plug(t, {key.target, d.name}, [&](plug_record& plug) { plug.distrust = distrust; });
  }
}

void forget_outdated_proofs(transaction& t) {
  const auto& c = t.now().config().value;
  for (const auto& [key, row] : std::map(t.now().all<plug_key>())) {
    if (row.value.proven == 0) continue;
    const auto* device = power_device_of(c, key);
    if (device == nullptr || level_identity(c, key.target, device->level) != row.value.proven)
      plug_detail::change_plug(t, key, [](plug_record& plug) { plug.proven = 0; });
  }
}

void note_fence_test(transaction& t, const command::fence_proof& proof, const attempt& a) {
  const auto& c = t.now().config().value;
  if (proof.tested_plugs == 0) return;
  if (a.ended != attempt::end::open || proof.tested_plugs != level_identity(c, proof.target, a.level)) return;
  if (plug_detail::may_have_met_another_off(t.now(), proof.target, a)) return;
  for (const auto& d : c.devices)
    if (d.level == a.level && config::switches_power_of(d, proof.target))
      plug_detail::change_plug(t, {proof.target, d.name}, [&](plug_record& plug) { plug.proven = proof.tested_plugs; });
}

// During a maintenance an operator may be changing the cables.
refusal check_off_plugs(const state& s, const command::node_lost& c) {
  if (!acting_session(s, c.node)) return refusal::not_joined;
  const bool is_proven =
      std::ranges::any_of(proven_levels(s, c.node), [&](const auto& level) { return level.second == c.off_plugs; });
  const bool in_maintenance =
      fencing_rests(s, s.now()) || s.find(directive_key{command::directive_kind::maintenance, c.node.text}) != nullptr;
  return is_proven && !in_maintenance ? refusal::none : refusal::proof_not_accepted;
}

bool plugs_can_prove(const state& s, const node_name& target, const attempt& a) {
  auto since = distrusted_since(s, target, a.level);
  return !since || (a.tests_plugs && *since < a.id);
}

void note_power_off(transaction& t, const node_name& target, const attempt& a) {
  for (const auto& d : t.now().config().value.devices) {
    if (d.level != a.level || !config::switches_power_of(d, target)) continue;
    plug_detail::change_plug(t, {target, d.name}, [&](plug_record& plug) {
      if (a.tests_plugs) plug.distrust.reset();
      plug.power_on = d.reboot ? std::optional(pending_power_on{t.at(), a.executor}) : std::nullopt;
    });
  }
  plug_detail::forget_removed_plugs(t);
}

// A node keeps running with one of its supplies off, so no further attempt would power that supply on.
void note_interrupted_off(transaction& t, const node_name& target, const attempt& a) {
  for (const auto& d : t.now().config().value.devices) {
    if (d.level != a.level || !d.reboot || !was_seen_on(t.now(), d, target)) continue;
    plug_detail::change_plug(t, {target, d.name}, [&](plug_record& plug) {
      if (!plug.power_on) plug.power_on = pending_power_on{t.at(), a.executor};
    });
  }
}

void note_staying_off(transaction& t, const node_name& target) {
  for (const auto& d : t.now().config().value.devices) {
    if (!was_seen_on(t.now(), d, target)) continue;
    plug_detail::change_plug(t, {target, d.name}, [](plug_record& plug) {
      if (plug.power_on && plug.power_on->failures == 0) plug.power_on.reset();
    });
  }
}

} // namespace troupe::cluster::rules
