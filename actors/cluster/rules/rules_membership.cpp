// Who is a member, in which session and boot. [K8] the loss brake, [K9] Join is compare-and-set.
#include "actors/cluster/guests.hpp"
#include "actors/cluster/holdings.hpp"
#include "actors/cluster/operations/records.hpp"
#include "actors/cluster/requests/resources_to_stop.hpp"
#include "actors/cluster/rules/reprobe.hpp"
#include "actors/cluster/rules/results.hpp"
#include "actors/cluster/failures/lost_starts.hpp"
#include "actors/cluster/rules/delayed_deletions.hpp"
#include "actors/cluster/rules/rules.hpp"
#include "messages/config/sites.hpp"

#include <algorithm>
#include <set>

namespace troupe::cluster::rules {

namespace {

// A member's present session, or why it is not what the command names.
refusal check_session(const member* m, session_id named) {
  if (!m) return refusal::unknown_node;
  return m->session == named ? refusal::none : refusal::stale_session;
}

// The brake: so many losses within the window are believed, more are suspected [K8]. Guests are counted apart: a host
// takes all of its own along, and is one loss.
std::size_t brake(const state& s, bool of_guests) {
  auto is_counted = [&](const config::node& n) { return n.runs_in.empty() != of_guests; };
  return std::max<std::size_t>(2, static_cast<std::size_t>(std::ranges::count_if(s.config().value.nodes, is_counted)) / 4);
}

// Here and not from conf/timers, which only prints it: what the log means does not change with a release.
std::chrono::milliseconds brake_window(const state& s) {
  return std::chrono::ceil<std::chrono::milliseconds>(10 * s.config().value.tolerate);
}

// Also those for which a node may rest (rests_until).
std::vector<loss> losses_that_count(const state& s) {
  auto window = std::max<std::chrono::milliseconds>(brake_window(s), 2 * rest_for);
  auto kept = s.constitution().recent_losses;
  std::erase_if(kept, [&](const loss& l) { return l.at + window < s.now(); });
  return kept;
}

void forget_oldest(std::vector<loss>& all, const node_name& node) {
  auto of_node = [&](const loss& l) { return l.node == node; };
  if (static_cast<std::size_t>(std::ranges::count_if(all, of_node)) > losses_until_rest)
    all.erase(std::ranges::find_if(all, of_node));
}

// Taken for dead without a proof, which only `fencing = "off"` does: it lives, and is a boot of its own from now on, so
// that a number that was declared dead stays so. What did not accept the assumption may be there.
bool was_assumed_dead(const member& m) {
  return m.dead_up_to && m.boot <= *m.dead_up_to;
}

void take_along(transaction& t, const node_name& node, log_index from, log_index to) {
  std::vector<std::pair<holder_key, holder>> kept;
  for_each_holder_on(t.now(), node, [&](const holder_key& key, const holder& h) {
    if (key.boot == from) kept.emplace_back(key, h);
  });
  for (auto& [key, h] : kept) {
    t.erase(key);
    t.put(holder_key{key.resource, key.ordinal, node, to}, h);
  }
}

} // namespace

std::vector<resource_name> everything_to_probe(const state& s, const node_name& node) {
  std::vector<resource_name> pending;
  if (config::is_witness(s.config().value, node)) return pending;
  for (auto& [name, standing] : s.config().resources) pending.push_back(name);
  for_each_holder_on(s, node, [&](const holder_key& key, const holder&) { pending.push_back(key.resource); });
  return pending;
}

// The operations of the session before were ended by the daemon; what they led to, the inventory will tell.
void end_acts_of(transaction& t, const node_name& node, log_index boot) {
  std::vector<holder_key> open;
  for_each_holder_on(t.now(), node, [&](const holder_key& key, const holder& h) {
    if (key.boot == boot && h.open) open.push_back(key);
  });
  for (auto& key : open) {
    if (t.now().find(key)->value.open->action == config::action::promote)
      begin_check_wait(t, key, command::check_after::promote);
    t.update(key, [](holder& h) {
      h.open.reset();
      if (std::holds_alternative<starting>(h.now) && !arrives(h)) h.now = unknown{};
    });
  }
}

refusal check(const state& s, const provenance& from, const command::node_joined& c) {
  auto* m = member_of(s, c.node);
  if (!m || !m->configured) return refusal::unknown_node;
  if (from.by.node != c.node) return refusal::not_its_own;
  if (c.replaces != m->session) return refusal::stale_join;
  if (!m->machine.none() && m->machine != c.machine) return refusal::other_machine;
  if (std::find(m->dead_marks.begin(), m->dead_marks.end(), c.boot) != m->dead_marks.end())
    return refusal::boot_is_dead;
  if (c.max_level < s.constitution().level) return refusal::bad_level;
  return refusal::none;
}

void effect(transaction& t, const provenance&, const command::node_joined& c) {
  auto before = *member_of(t.now(), c.node);
  bool same_boot = before.boot.value != 0 && before.boot_mark == c.boot;
  if (same_boot) {
    end_acts_of(t, c.node, before.boot);
    clear_victim(t, c.node, before.boot);
  } else if (before.boot.value != 0) {
    if (is_present(before)) note_possible_victim(t, c.node);
    // The same key on the same machine, another start of it: what ran before it is gone.
    prove_dead(t, c.node, before.boot, config::proof_kind::reboot);
  } else if (directive_key fence{command::directive_kind::fence, c.node.text}; t.now().find(fence)) {
    // It was ordered for a machine that nobody had heard from yet, not for this start of it.
    t.erase(fence);
    take_back_fencing(t, c.node);
  }
  review_lost_starts(t, c.node, before, same_boot);
  t.erase(lease_key{c.node});
  // A new daemon ends what an earlier one has left. But on the same boot it may be the same one, whose `off` goes on.
  end_attempts_of(t, c.node, same_boot ? device_call::may_go_on : device_call::has_ended);
  if (!same_boot) forget_transient(t, c.node);
  finish_delayed_deletions(t, c.node);
  bool revives = same_boot && was_assumed_dead(before);
  auto boot = same_boot && !revives ? before.boot : t.at();
  if (revives) take_along(t, c.node, before.boot, boot);
  t.update(member_key{c.node}, [&](member& m) {
    m.machine = c.machine;
    m.boot_mark = c.boot;
    m.boot = boot;
    m.session = session_id{t.at().value};
    m.here = joined{};
    m.reports = 0;
    m.host = {};
    m.max_level = c.max_level;
  });
  put_inventory(t, c.node, boot, everything_to_probe(t.now(), c.node));
  if (same_boot) ask_anew(t, c.node);
  end_shutdown(t);
}

refusal check(const state& s, const provenance& from, const command::node_left& c) {
  auto* m = member_of(s, c.node);
  if (auto bad = check_session(m, c.session); bad != refusal::none) return bad;
  if (from.by.node != c.node) return refusal::not_its_own;
  if (!is_trusted(*m)) return refusal::not_joined;
  return holds_anything(s, c.node) ? refusal::still_holds : refusal::none;
}

void effect(transaction& t, const provenance&, const command::node_left& c) {
  end_attempts_of(t, c.node, device_call::may_go_on);
  forget_transient(t, c.node);
  t.erase(lease_key{c.node});
  t.update(member_key{c.node}, [&](member& m) { m.here = left{t.now().now()}; });
}

refusal check(const state& s, const provenance& from, const command::detach& c) {
  auto* m = member_of(s, c.node);
  if (auto bad = check_session(m, c.session); bad != refusal::none) return bad;
  if (from.by.node != c.node && !from.by.user) return refusal::not_its_own;
  if (!std::holds_alternative<joined>(m->here)) return refusal::not_joined;
  // Maintenance may have ended since the daemon decided to go. Its operation must not succeed while it stays.
  auto stops_it = [&](const operations::record* r) { return r->shutdown == operations::shut_down{c.node, c.session}; };
  if (std::ranges::any_of(open_operations(s), stops_it) && has_resources_to_stop(s, c.node)) return refusal::still_holds;
  return c.until > s.now() + command::max_detach ? refusal::too_large : refusal::none;
}

void effect(transaction& t, const provenance&, const command::detach& c) {
  t.erase(lease_key{c.node}); // its daemon goes, and lets go of the watchdog
  t.update(member_key{c.node}, [&](member& m) { m.here = detached{c.until}; });
}

refusal check(const state& s, const provenance&, const command::suspected& c) {
  auto* m = member_of(s, c.node);
  if (auto bad = check_session(m, c.session); bad != refusal::none) return bad;
  if (c.evidence.size() > command::max_note) return refusal::too_large;
  bool fits = c.lifted ? std::holds_alternative<under_suspicion>(m->here) : is_trusted(*m);
  return fits ? refusal::none : refusal::not_joined;
}

void effect(transaction& t, const provenance&, const command::suspected& c) {
  if (c.lifted) clear_victim(t, c.node, member_of(t.now(), c.node)->boot);
  t.update(member_key{c.node}, [&](member& m) {
    if (c.lifted) m.here = joined{};
    else m.here = under_suspicion{t.now().now(), c.evidence};
  });
}

refusal check(const state& s, const provenance& from, const command::node_lost& c) {
  auto* m = member_of(s, c.node);
  if (auto bad = check_session(m, c.session); bad != refusal::none) return bad;
  if (c.evidence.size() > command::max_note) return refusal::too_large;
  if (c.off_plugs != 0) return check_off_plugs(s, c);
  // Its word that it will be away has overtaken the verdict on its silence.
  auto* away = std::get_if<detached>(&m->here);
  bool by_silence = from.why == reason::node_silent || from.why == reason::daemon_away;
  if (away && by_silence && from.at < away->until && holds_only_what_is_left_alone(s, c.node))
    return refusal::stale_if;
  return is_written_off(*m) ? refusal::not_joined : refusal::none;
}

// How many others. One that dies again and again is not a mass of them, and there is nothing else for the brake to
// protect. The nodes of one site are one loss.
static std::size_t lost_beside(const state& s, const std::vector<loss>& losses, const node_name& node) {
  std::set<config::failure_domain> others;
  for (auto& l : losses) {
    // A node that has never joined says nothing about the network, and must not block the failover of another node.
    if (has_never_joined(s, l.node) && !has_never_joined(s, node)) continue;
    if (l.node != node && l.at + brake_window(s) >= s.now() && is_guest(s, l.node) == is_guest(s, node))
      others.insert(config::domain_of(s.config().value, l.node));
  }
  others.erase(config::domain_of(s.config().value, node));
  return others.size();
}

void mark_lost(transaction& t, const node_name& node, const lost& how) {
  end_attempts_of(t, node, device_call::may_go_on);
  forget_transient(t, node);
  end_locks(t, node);
  t.update(member_key{node}, [&](member& m) { m.here = how; });
}

void effect(transaction& t, const provenance& from, const command::node_lost& c) {
  note_possible_victim(t, c.node);
  auto losses = losses_that_count(t.now());
  // Nothing is there that the brake protects.
  bool empty = config::is_witness(t.now().config().value, c.node) || machine_is_off(t.now(), c.node);
  bool read_as_off = c.off_plugs != 0 || from.why == reason::result;
  bool spoken_for = from.by.user || empty || read_as_off || t.now().config().value.mass_loss == config::mass_loss_policy::fence;
  auto now = t.now().now();
  if (lost_beside(t.now(), losses, c.node) >= brake(t.now(), is_guest(t.now(), c.node)) && !spoken_for) {
    t.update(member_key{c.node}, [&](member& m) {
      if (!std::holds_alternative<under_suspicion>(m.here)) m.here = under_suspicion{now, c.evidence};
    });
    return;
  }
  if (!empty) losses.push_back({c.node, now});
  forget_oldest(losses, c.node);
  t.update(charter_key{}, [&](charter& ch) { ch.recent_losses = losses; });
  mark_lost(t, c.node, lost{now, c.evidence});
}

} // namespace troupe::cluster::rules
