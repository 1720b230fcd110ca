// Fencing: [K6] a proof frees only boots up to the one it names, only what accepts its kind, and a device's counts only
// for an open attempt; a watchdog's (rules_leases.cpp) and a storage's (rules_storage.cpp) free, and say nothing of the
// machine; [K7] one open attempt per target, and no acts there until late-margin after it closed, unless its
// executor reports that it has sent no `off`.
#include "actors/cluster/fencing/fence_conflicts.hpp"
#include "actors/cluster/guests.hpp"
#include "actors/cluster/holdings.hpp"
#include "actors/cluster/fencing/left_over.hpp"
#include "actors/cluster/failures/lost_starts.hpp"
#include "actors/cluster/fencing/fence_tests.hpp"
#include "actors/cluster/fencing/plug_trust.hpp"
#include "actors/cluster/fencing/power_cycle.hpp"
#include "actors/cluster/replication/lost_primaries.hpp"
#include "actors/cluster/rules/rules.hpp"
#include "actors/cluster/fencing/storage_access.hpp"
#include "messages/config/storage_fencing.hpp"

#include <algorithm>
#include <set>

namespace troupe::cluster::rules {

namespace {

const attempt* open_attempt(const state& s, const node_name& target) {
  auto* found = s.find(attempt_key{target});
  return found && found->value.ended == attempt::end::open ? &found->value : nullptr;
}

bool is_dead(const member& m, log_index boot) { return m.dead_up_to && boot <= *m.dead_up_to; }

refusal check_power(const state& s, const provenance& from, const command::fence_proof& c) {
  auto* open = open_attempt(s, c.target);
  if (!open || open->id != c.attempt) return refusal::attempt_closed;
  if (open->boot != c.boot) return refusal::boot_gone;
  if (from.by.node != open->executor) return refusal::not_its_own;
  bool trusted = c.kind != config::proof_kind::power || plugs_can_prove(s, c.target, *open);
  return trusted ? refusal::none : refusal::proof_not_accepted;
}

// The target has rebooted and rejoined before the device's proof reached the log. Without that proof the target would
// be power-cycled again.
bool is_overtaken_power_proof(const state& s, const provenance& from, const command::fence_proof& c) {
  auto* last = s.find(attempt_key{c.target});
  if (c.kind != config::proof_kind::power || !last) return false;
  return last->value.id == c.attempt && last->value.boot == c.boot && last->value.executor == from.by.node &&
         c.boot < member_of(s, c.target)->boot && would_free_left_over(s, c.target, c.kind) &&
         plugs_can_prove(s, c.target, last->value);
}

} // namespace

// The slowest device's that the attempt goes by.
static duration longest_call(const config::cluster& c, const node_name& target, std::uint32_t level) {
  duration longest{};
  for (auto& d : c.devices)
    if (d.level == level && std::binary_search(d.targets.begin(), d.targets.end(), target))
      longest = std::max(longest, d.timeout);
  return longest;
}

void end_attempt(transaction& t, const node_name& target, attempt::end how, const std::string& note, device_call its) {
  auto* open = open_attempt(t.now(), target);
  if (!open) return;
  auto& c = t.now().config().value;
  auto gate = c.late_margin;
  if (its == device_call::may_go_on) gate += longest_call(c, target, open->level);
  if (machine_is_to_be_shot(t.now(), target)) gate = {}; // what stops it is an act, which everybody sees
  if (its == device_call::never_made) gate = {};
  if (how != attempt::end::proved && (how == attempt::end::executor_lost || its == device_call::may_go_on))
    note_interrupted_off(t, target, *open);
  t.update(attempt_key{target}, [&](attempt& a) {
    a.ended = how;
    a.note = note;
    a.gate_without_off = std::max(member_of(t.now(), target)->acts_from, t.now().now());
  });
  auto opens = t.now().now() + std::chrono::ceil<std::chrono::milliseconds>(gate);
  // The call of an earlier attempt may still go on.
  t.update(member_key{target}, [&](member& m) { m.acts_from = std::max(m.acts_from, opens); });
}

void end_attempt_by_operator(transaction& t, const node_name& target, attempt::end how) {
  if (!open_attempt(t.now(), target)) return;
  end_attempt(t, target, how, {}, device_call::may_go_on);
  t.update(attempt_key{target}, [](attempt& a) { a.by_operator = true; });
}

void end_attempts_of(transaction& t, const node_name& executor, device_call its) {
  std::vector<node_name> targets;
  for (auto& [key, found] : t.now().all<attempt_key>())
    if (found.value.executor == executor && found.value.ended == attempt::end::open) targets.push_back(key.target);
  for (auto& target : targets)
    end_attempt(t, target, attempt::end::executor_lost, {}, its);
}

// Also what had failed and was still to be stopped, or was being stopped: it might have been the reason as well.
static bool is_to_be_stopped(const holder& h) {
  auto* runs = std::get_if<running>(&h.now);
  return std::holds_alternative<stop_failed>(h.now) || std::holds_alternative<failed>(h.now) ||
         (runs && !runs->healthy) || (h.open && h.open->action == config::action::stop);
}

void free_by_proof(transaction& t, const holder_key& key) {
  count_lost_start(t, key);
  end_address_lease(t, key);
  note_lost_primary(t, key);
  free_holder(t, key);
  if (auto arrival = arrival_of(t.now(), key.resource); arrival && !t.now().find(*arrival)->value.open)
    t.update(*arrival, [](holder& h) { h.now = failed{1}; });
}

void prove_dead(transaction& t, const node_name& node, log_index boot, config::proof_kind kind) {
  if (kind != config::proof_kind::reboot) end_locks(t, node);
  std::vector<holder_key> freed;
  std::set<failure_key> unstopped;
  for_each_holder_on(t.now(), node, [&](const holder_key& key, const holder& h) {
    if (key.boot > boot) return;
    if (is_to_be_stopped(h)) unstopped.insert({key.resource, node});
    if (accepts_proof(t.now(), key.resource, h.definition, kind)) freed.push_back(key);
  });
  auto died = std::chrono::floor<std::chrono::seconds>(t.now().now());
  for (auto& key : unstopped)
    if (t.now().find(key)) t.update(key, [&](failures& f) { f.died_with_it = died; });
  for (auto& key : freed) {
    free_by_proof(t, key);
    note_untold(t, key.resource, node);
  }

  if (auto* open = t.now().find(inventory_key{node}); open && open->value.boot <= boot) {
    // What does not accept this proof and was never looked at stays as a holder that nobody can ask.
    auto pending = open->value.pending;
    auto of = open->value.boot;
    for (auto& resource : pending) {
      auto* configured = standing_of(t.now(), resource);
      holder_key key{resource, 0, node, of};
      if (configured && !accepts_proof(t.now(), resource, configured->defined_at, kind) && !t.now().find(key))
        t.put(key, {unknown{}, config::role::promoted, std::nullopt, configured->defined_at});
    }
    put_inventory(t, node, of, {});
  }
  auto* before = member_of(t.now(), node);
  auto present_dies = before->boot <= boot;
  if (auto* open = open_attempt(t.now(), node); open && open->boot <= boot) {
    if (kind == config::proof_kind::operator_word)
      end_attempt_by_operator(t, node, attempt::end::proved);
    else
      end_attempt(t, node, attempt::end::proved, {},
                  kind == config::proof_kind::power ? device_call::has_ended : device_call::may_go_on);
  }
  if (present_dies) request_evacuation(t, node, kind);
  if (present_dies) end_attempts_of(t, node, device_call::has_ended); // its processes have died with it
  if (present_dies) t.erase(directive_key{command::directive_kind::fence, node.text}); // it was meant for this boot
  if (present_dies) forget_transient(t, node); // if it was never lost
  t.update(member_key{node}, [&](member& m) {
    m.dead_up_to = std::max(m.dead_up_to.value_or(log_index{}), boot);
    if (!present_dies) return;
    // What is only assumed to be dead may live, and joins again (rules_membership.cpp).
    bool proved = kind != config::proof_kind::assumed;
    if (proved && !m.boot_mark.bytes.empty() && !m.boot_mark.none()) m.dead_marks.push_back(m.boot_mark);
    if (m.dead_marks.size() > max_dead_boots) m.dead_marks.erase(m.dead_marks.begin());
    if (!std::holds_alternative<left>(m.here)) m.here = down{t.now().now()};
  });
}

refusal check(const state& s, const provenance& from, const command::fence_attempt& c) {
  auto* target = member_of(s, c.target);
  auto* executor = member_of(s, c.executor);
  if (!target || !executor) return refusal::unknown_node;
  if (!std::holds_alternative<joined>(executor->here)) return refusal::not_joined;
  if (executor->session != c.session) return refusal::stale_session;
  if (c.executor == c.target) return refusal::not_its_own;
  if (open_attempt(s, c.target)) return refusal::attempt_open;
  if (c.boot != target->boot || is_past_fencing(s, c.target)) return refusal::boot_gone;
  // One that was proposed for an order which has been taken back since: nothing would end it any more.
  bool outdated = from.why == reason::operator_request;
  bool revives = may_be_revived(s, c.target) && !outdated;
  bool wanted = needs_proof(s, c.target) || revives || fencing_ordered(s, c.target) || from.by.user;
  if (!wanted && !(needs_power_cycle(s, c.target) && is_drained(s, c.target))) return refusal::no_need;
  return fence_conflict(s, c) ? refusal::attempt_open : refusal::none;
}

void effect(transaction& t, const provenance&, const command::fence_attempt& c) {
  attempt opened{t.at(), c.boot, c.executor, c.session, c.level, t.now().now(), attempt::end::open, {}};
  auto* last = t.now().find(attempt_key{c.target});
  bool is_retry = last && last->value.boot == c.boot && last->value.ended != attempt::end::proved &&
                  last->value.id.value > member_of(t.now(), c.target)->session.value; // it has not rejoined since
  if (is_retry) {
    opened.failures = last->value.failures;
    opened.last_error = last->value.last_error;
  }
  // The lost attempt may have switched a plug, so a reading of "off" no longer shows an unused outlet.
  bool was_interrupted = last && last->value.boot == c.boot && last->value.ended == attempt::end::executor_lost;
  if (was_interrupted && acting_session(t.now(), c.target)) {
    ++opened.failures;
    opened.last_error = last->value.executor.text + " was lost or restarted during the attempt";
  }
  opened.tests_plugs = would_test_plugs(t.now(), c.target, c.level);
  const bool has_other_gate =
      t.now().now() < member_of(t.now(), c.target)->acts_from && !has_test_gate(t.now(), c.target);
  opened.is_test = is_fence_test(t.now(), c.target) && acting_session(t.now(), c.target) &&
                   !needs_proof(t.now(), c.target) && !has_other_gate;
  t.put(attempt_key{c.target}, std::move(opened));
  doubt_access(t, c);
}

refusal check(const state& s, const provenance&, const command::late_power_off& c) {
  return member_of(s, c.target) ? refusal::none : refusal::unknown_node;
}

void effect(transaction& t, const provenance&, const command::late_power_off& c) {
  auto opens = t.now().now() + std::chrono::ceil<std::chrono::milliseconds>(t.now().config().value.late_margin);
  t.update(member_key{c.target}, [&](member& m) { m.acts_from = std::max(m.acts_from, opens); });
  if (has_test_gate(t.now(), c.target)) t.update(attempt_key{c.target}, [](attempt& a) { a.is_test = false; });
  if (const auto* last = t.now().find(attempt_key{c.target}); last != nullptr && last->value.gate_without_off != stamp{})
    t.update(attempt_key{c.target}, [&](attempt& a) { a.gate_without_off = std::max(a.gate_without_off, opens); });
}

refusal check(const state& s, const provenance&, const command::fence_failed& c) {
  if (c.note.size() > command::max_note) return refusal::too_large;
  auto* open = open_attempt(s, c.target);
  return open && open->id == c.attempt ? refusal::none : refusal::attempt_closed;
}

void effect(transaction& t, const provenance& from, const command::fence_failed& c) {
  bool its_own = from.by.node == open_attempt(t.now(), c.target)->executor;
  auto its_call = its_own ? device_call::has_ended : device_call::may_go_on;
  if (its_own && c.sent_no_off) its_call = device_call::never_made;
  end_attempt(t, c.target, attempt::end::failed, c.note, its_call);
  t.update(attempt_key{c.target}, [&](attempt& a) {
    ++a.failures;
    a.last_error = c.note;
  });
}

refusal check(const state& s, const provenance& from, const command::fence_proof& c) {
  auto* target = member_of(s, c.target);
  if (!target) return refusal::unknown_node;
  if (c.note.size() > command::max_note) return refusal::too_large;
  if (is_overtaken_power_proof(s, from, c)) return refusal::none;
  // A boot that is dead already needs no proof, unless something is left on it that did not accept the first.
  bool said_again = c.kind == config::proof_kind::operator_word && dead_but_held(s, c.target) == c.boot;
  bool shot_after_all = c.kind == config::proof_kind::power && c.boot == target->boot && !is_past_fencing(s, c.target);
  bool settled = is_dead(*target, c.boot) && !said_again && !shot_after_all;
  if (c.boot > target->boot || settled) return refusal::boot_gone;
  bool off = s.config().value.fencing == config::fencing_policy::off;
  switch (c.kind) {
  case config::proof_kind::power:
    if (!is_guest(s, c.target)) return check_power(s, from, c);
    // Where deaths are assumed, that of its host may be.
    return !off && machine_proves_death(s, c.target) ? refusal::none : refusal::proof_not_accepted;
  case config::proof_kind::operator_word: {
    // An operator vouches for a machine that is away; one that talks to us is not dead.
    return from.by.user && !(is_trusted(*target) && c.boot == target->boot) ? refusal::none
                                                                            : refusal::proof_not_accepted;
  }
  case config::proof_kind::assumed: {
    bool gone = std::holds_alternative<lost>(target->here) || machine_proves_death(s, c.target);
    return off && gone ? refusal::none : refusal::proof_not_accepted;
  }
  case config::proof_kind::watchdog: return check_watchdog(s, c);
  case config::proof_kind::storage: {
    auto bad = check_storage(s, c);
    return bad == refusal::none ? check_power(s, from, c) : bad;
  }
  case config::proof_kind::reboot: // comes with a Join, never as a claim
    return refusal::proof_not_accepted;
  }
  return refusal::proof_not_accepted;
}

void effect(transaction& t, const provenance&, const command::fence_proof& c) {
  if (c.kind == config::proof_kind::watchdog) return free_leased(t, c.target);
  if (c.kind == config::proof_kind::storage) return shut_out(t, c.target);
  const auto* a = t.now().find(attempt_key{c.target});
  const bool by_devices = a && c.kind == config::proof_kind::power && a->value.id == c.attempt;
  const auto keeps_off = [&](const config::fence_device& d) {
    return d.level == a->value.level && !d.reboot && config::switches_power_of(d, c.target);
  };
  if (!by_devices || std::ranges::any_of(t.now().config().value.devices, keeps_off)) note_staying_off(t, c.target);
  if (by_devices) {
    note_power_off(t, c.target, a->value);
    note_fence_test(t, c, a->value);
  }
  prove_dead(t, c.target, c.boot, c.kind);
}

} // namespace troupe::cluster::rules
