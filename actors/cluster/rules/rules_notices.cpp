// Rounds of notices: who has to be told, and when a stage is over. Nothing of safety: an act outside of its round is
// granted all the same, its neighbours have then just not been told.
//
// Told are the instances that run when a stage begins, each on the session that it has then. Who is lost meanwhile is
// not waited for: that is ready()'s to see; a daemon that is back before the stage is over is asked anew.
// Time ends no stage: a node reports when its agent ends or is ended.
// Told is also one that a probe has found failed: after a loss of power PostgreSQL's pgsqlms recovers the
// database in the notice before its stop, which fails without that. For the same reason, an instance whose start,
// promotion or demotion has failed is notified before its own demotion or stop. It takes part in no other round, which
// it could only delay.
//
// An instance that went with its node was never stopped by anybody, and for the others that is a stop all the same: some
// have to forget it, or it counts for ever. So the proof of its node's death notes whom nobody has told of, and a round
// about just these begins after the act, which is done. A primary is first announced as demoted
// (replication/lost_primaries.hpp).
//
// Agents expect a demotion and the promotion that follows it to be told as one change. So the round of a promotion that a
// demotion has announced goes back to before that one (`succession`).
#include "actors/cluster/attributes/attributes.hpp"
#include "actors/cluster/holdings.hpp"
#include "actors/cluster/replication/lost_primaries.hpp"
#include "actors/cluster/retired_settings.hpp"
#include "actors/cluster/rules/rules.hpp"
#include "agents/ocf/exit_codes.hpp"
#include "messages/level.hpp"

#include <algorithm>

namespace troupe::cluster::rules {

namespace {

std::map<node_name, session_id> to_be_told(const state& s, const resource_name& resource) {
  std::map<node_name, session_id> out;
  const bool only_retired = s.has(feature::retired_settings) && !notifies(s.config().value, resource);
  for_each_holder_of(s, resource, [&](const holder_key& key, const holder& h) {
    if (only_retired && !keeps_notifications(h)) return;
    auto session = acting_session(s, key.node);
    bool here = session && member_of(s, key.node)->boot == key.boot;
    bool found_crashed = h.found && std::holds_alternative<failed>(h.now);
    if (here && (std::holds_alternative<running>(h.now) || found_crashed)) out[key.node] = *session;
  });
  return out;
}

void add_failed_subjects(const state& s, const command::notice_begun& c, std::map<node_name, session_id>& told) {
  if (c.operation != config::action::stop && c.operation != config::action::demote) return;
  const bool only_retired = !notifies(s.config().value, c.resource);
  for (const auto& p : c.operation == config::action::stop ? c.what.stopping : c.what.demoting) {
    const auto session = acting_session(s, p.node);
    const auto* h = session ? s.find(holder_key{c.resource, p.ordinal, p.node, member_of(s, p.node)->boot}) : nullptr;
    if (h != nullptr && std::holds_alternative<failed>(h->value.now) && (!only_retired || keeps_notifications(h->value)))
      told[p.node] = *session;
  }
}

std::vector<command::placement> active_places(const state& s, const resource_name& resource) {
  std::vector<command::placement> out;
  for_each_holder_of(s, resource, [&](const holder_key& key, const holder& h) {
    auto* m = member_of(s, key.node);
    if (m && m->boot == key.boot && !std::holds_alternative<starting>(h.now))
      out.push_back({key.node, key.ordinal, h.role});
  });
  return out;
}

bool in_bounds(const command::planned& p) {
  for (auto* list : {&p.starting, &p.stopping, &p.promoting, &p.demoting})
    if (list->size() > config::max_nodes * config::max_instances) return false;
  return true;
}

// The round tells of what a proof has ended, and of nothing else.
bool tells_of_the_gone(const state& s, const command::notice_begun& c) {
  auto* waits = s.find(untold_key{c.resource});
  return waits && !waits->value.gone.empty() && c.operation == config::action::stop &&
         std::ranges::equal(c.what.stopping, waits->value.gone, {}, &command::placement::node);
}

// The only primary was demoted, as the round said. Not one that had failed to become it: that has never led.
bool has_stepped_down(const state& s, const resource_name& resource, const notices& round) {
  if (round.operation != config::action::demote || round.what.demoting.size() != 1 || round.what.promoting.empty())
    return false;
  auto& was = round.what.demoting.front();
  auto* m = member_of(s, was.node);
  auto* h = m ? s.find(holder_key{resource, was.ordinal, was.node, m->boot}) : nullptr;
  auto* past = s.find(failure_key{resource, was.node});
  return h && h->value.role != config::role::promoted && !(past && past->value.failed_promotes > 0);
}

constexpr auto exit_not_running = static_cast<std::int32_t>(agents::ocf::code::not_running);

bool has_successor(const state& s, const resource_name& resource, const notices& round) {
  return std::ranges::any_of(round.active, [&](auto& p) {
    return p.role != config::role::promoted && promotion_score(s, resource, p.node).value_or(score{}) > score{};
  });
}

// Nobody has changed his role, so there is nothing to tell. Replicas would turn to a primary that is none, or, Redis's, pause
// before the old one is stopped. But that the demotion found nothing running is told where no promotion is in sight:
// MariaDB's replicas let go of a dead primary in that notice, and only then elect another.
bool was_in_vain(const state& s, const resource_name& resource, const notices& round) {
  bool promotes = round.operation == config::action::promote;
  if (!promotes && round.operation != config::action::demote) return false;
  return std::ranges::all_of(promotes ? round.what.promoting : round.what.demoting, [&](auto& p) {
    auto* m = member_of(s, p.node);
    auto* h = m ? s.find(holder_key{resource, p.ordinal, p.node, m->boot}) : nullptr;
    if (!h || h->value.open) return true; // its node was lost meanwhile
    if (promotes && h->value.role != config::role::promoted && s.has(feature::demotion_notices)) return true;
    auto* down = std::get_if<failed>(&h->value.now);
    if (!down || promotes) return down != nullptr;
    return down->demote && (down->exit_code != exit_not_running || has_successor(s, resource, round));
  });
}

void go_back_to(const succession& before, notices& round) {
  auto was = before.what.demoting.front();
  auto is_it = [&](auto& p) { return p.node == was.node && p.ordinal == was.ordinal; };
  auto add_to = [&](auto& list) {
    if (std::ranges::none_of(list, is_it)) list.push_back(was);
  };
  bool is_active = std::ranges::any_of(round.active, is_it);
  bool has_stopped = std::ranges::any_of(before.what.stopping, is_it) && std::ranges::none_of(round.what.stopping, is_it);
  if (has_stopped && is_active) add_to(round.what.starting);
  if (has_stopped || !is_active) add_to(round.what.stopping);
  add_to(round.what.demoting);
  add_to(round.active);
  std::ranges::find_if(round.active, is_it)->role = config::role::promoted;
}

} // namespace

bool notifies(const config::cluster& c, const resource_name& resource) {
  for (auto& g : c.groups)
    if (std::ranges::find(g.members, resource) != g.members.end()) return g.clone && g.clone->notify;
  auto r = std::ranges::find(c.resources, resource, &config::resource::name);
  return r != c.resources.end() && r->clone && r->clone->notify;
}

bool notifies(const state& s, const resource_name& resource) {
  return keeps_notifications(s, resource) || notifies(s.config().value, resource);
}

void ask_anew(transaction& t, const node_name& node) {
  std::vector<notices_key> open;
  for (auto& [key, round] : t.now().all<notices_key>())
    if (round.value.asked.contains(node)) open.push_back(key);
  auto session = member_of(t.now(), node)->session;
  for (auto& key : open) t.update(key, [&](notices& n) { n.asked[node] = session; });
}

// A quick test for a proof that frees thousands of instances: notifies() compares the names of all resources.
static bool may_notify(const state& s, const resource_name& resource) {
  const auto* configured = standing_of(s, resource);
  const auto* defined = configured != nullptr ? definition_of(s, resource, configured->defined_at) : nullptr;
  if (defined == nullptr) return false;
  if ((defined->clone && defined->clone->notify) || keeps_notifications(s, resource)) return true;
  return std::ranges::any_of(s.config().value.groups, [](const auto& g) { return g.clone && g.clone->notify; });
}

void note_untold(transaction& t, const resource_name& resource, const node_name& gone) {
  if (!may_notify(t.now(), resource) || !notifies(t.now(), resource)) return;
  auto* before = t.now().find(untold_key{resource});
  auto record = before ? before->value : untold{};
  auto& all = record.gone;
  auto at = std::ranges::lower_bound(all, gone);
  if (at == all.end() || *at != gone) all.insert(at, gone);
  t.put(untold_key{resource}, std::move(record));
}

refusal check(const state& s, const provenance&, const command::notice_begun& c) {
  if (!standing_of(s, c.resource) && !keeps_notifications(s, c.resource)) return refusal::unknown_resource;
  if (!in_bounds(c.what)) return refusal::too_large;
  if (s.find(notices_key{c.resource})) return refusal::round_open;
  return is_outdated_demotion(s, c) ? refusal::stale_if : refusal::none;
}

void effect(transaction& t, const provenance&, const command::notice_begun& c) {
  auto told = to_be_told(t.now(), c.resource);
  if (t.now().has(feature::failed_instance_notices) && !tells_of_the_gone(t.now(), c) && !is_announcement(t.now(), c))
    add_failed_subjects(t.now(), c, told);
  auto stage = told.empty() ? command::notice_stage::acting : command::notice_stage::before;
  if (tells_of_the_gone(t.now(), c)) {
    if (pending_announcement(t.now(), c.resource))
      t.update(untold_key{c.resource}, [](untold& record) { record.gone.clear(); });
    else
      t.erase(untold_key{c.resource});
    if (told.empty()) return; // there is nobody to tell
    stage = command::notice_stage::after;
  }
  notices round{t.at(), c.operation, c.what, active_places(t.now(), c.resource), stage, std::move(told)};
  if (is_announcement(t.now(), c)) return begin_announcement(t, c, std::move(round));
  bool promotes = c.operation == config::action::promote;
  if (auto* before = t.now().find(succession_key{c.resource}); before && (promotes || c.operation == config::action::demote)) {
    if (promotes && before->value.what.promoting == c.what.promoting) go_back_to(before->value, round);
    t.erase(succession_key{c.resource});
  }
  t.put(notices_key{c.resource}, std::move(round));
}

refusal check(const state& s, const provenance&, const command::notice_turned& c) {
  auto* open = s.find(notices_key{c.resource});
  bool same = open && open->value.id == c.round && open->value.stage == c.from;
  return same ? refusal::none : refusal::round_closed;
}

void effect(transaction& t, const provenance&, const command::notice_turned& c) {
  notices_key key{c.resource};
  auto told = to_be_told(t.now(), c.resource);
  if (c.from == command::notice_stage::before)
    return t.update(key, [](notices& n) { n.stage = command::notice_stage::acting, n.asked.clear(); });
  if (c.from == command::notice_stage::acting) {
    auto round = t.now().find(key)->value;
    if (was_in_vain(t.now(), c.resource, round)) return t.erase(key);
    if (has_stepped_down(t.now(), c.resource, round)) t.put(succession_key{c.resource}, {std::move(round.what)});
  }
  note_announced(t, c.resource, t.now().find(key)->value);
  if (c.from == command::notice_stage::after || told.empty()) return t.erase(key);
  t.update(key, [&](notices& n) { n.stage = command::notice_stage::after, n.asked = std::move(told); });
}

} // namespace troupe::cluster::rules
