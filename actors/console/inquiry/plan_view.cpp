#include "actors/console/inquiry/plan_view.hpp"

#include "actors/cluster/addresses/address_failover.hpp"
#include "actors/cluster/attributes/attributes.hpp"
#include "actors/cluster/calendars.hpp"
#include "actors/cluster/holdings.hpp"
#include "actors/cluster/addresses/pair_loss.hpp"
#include "actors/diagnosis/forecast.hpp"
#include "actors/console/inquiry/survival_check.hpp"
#include "actors/scheduler/native/conflicts.hpp"
#include "actors/supervisor/survival/site_loss.hpp"
#include "conf/cluster/difference.hpp"
#include "messages/config/numbered.hpp"

#include <algorithm>

namespace troupe::console {

namespace plan_detail {

change_kind kind_of(conf::change::what k) {
  switch (k) {
  case conf::change::what::added: return change_kind::added;
  case conf::change::what::removed: return change_kind::removed;
  case conf::change::what::changed: return change_kind::changed;
  }
  return change_kind::changed;
}

// Nobody has said yet that it could be promoted anywhere: its agent does, once it runs.
bool waits_for_its_agent(const cluster::state& s, const config::resource& r, const std::string& group) {
  if (r.promotable && r.promotable->by_position) return false;
  if (!r.promotable || r.promotable->score || cluster::wanted_role(s, r, group) != config::role::promoted) return false;
  auto& nodes = s.config().value.nodes;
  return std::none_of(nodes.begin(), nodes.end(),
                      [&](auto& n) { return cluster::promotion_score(s, r.name, n.name).has_value(); });
}

// A plan ends where it depends on what an agent will say; that more follows is part of the answer.
void promotions_to_come(plan_answer& out, const supervisor::plan& made) {
  auto wave = out.steps.empty() ? 1 : out.steps.back().wave + 1;
  for (auto& r : made.after.config().value.resources) {
    if (!waits_for_its_agent(made.after, r, cluster::group_of(made.after, r.name))) continue;
    bool starts = std::any_of(made.steps.begin(), made.steps.end(), [&](auto& step) {
      return step.resource == r.name && step.kind == supervisor::step_kind::act && step.action == step_action::start;
    });
    if (starts)
      append(out.steps, out.left_out,
             {wave,
              step_kind::act,
              r.name,
              {},
              "promote " + r.name.text + " on the node that its agent prefers",
              "promotion scores are set once it runs",
              step_action::promote});
  }
}

// What a node holds that is gone may run there, and serves nobody.
// The answer lists only a part of a long result.
std::vector<running_line> runs_after(const cluster::state& s, const std::vector<node_name>& failing) {
  std::vector<running_line> out;
  for (auto& [key, found] : s.all<cluster::holder_key>()) {
    auto* there = cluster::member_of(s, key.node);
    bool gone = !there || !cluster::is_present(*there) || std::ranges::count(failing, key.node) > 0;
    if (!gone && std::holds_alternative<cluster::running>(found.value.now))
      out.push_back({key.resource, key.node, found.value.role});
  }
  return out;
}

void add_deferred_stops(plan_answer& out, const cluster::state& before, const config::cluster& next,
                        const std::vector<running_line>& running) {
  for (auto& r : next.resources) {
    auto* known = r.target == config::role::stopped ? cluster::standing_of(before, r.name) : nullptr;
    if (known == nullptr || std::ranges::count(running, r.name, &running_line::resource) == 0) continue;
    if (cluster::definition_of(before, r.name, known->defined_at)->target != r.target)
      append(out.deferred_stops, out.left_out, r.name);
  }
}

// An address that a cut-off peer still serves waits for that peer, and not for its fencing.
void add_waits(plan_answer& out, const supervisor::plan& made, const node_name& self) {
  const auto seen = made.refused.empty() ? sightings_of(made.after, own_knowledge{self, false, {}, {}}) : pair_sightings{};
  for (auto& w : made.waits)
    if (!seen.contains(w.at.resource))
      append(out.waits, out.left_out, {w.at.resource, w.at.ordinal, w.at.node, w.why, text_of(w), w.other, w.resource});
  for (const auto& [r, each] : seen)
    if (std::ranges::any_of(made.waits, [&, &name = r](const auto& w) { return w.at.resource == name; }))
      append(out.waits, out.left_out,
             {r, 0, each.serving, wait_reason::not_joined, text_of(r, each, self), each.serving});
}

void add_unplaced(plan_answer& out, const cluster::state& before, const supervisor::plan& made) {
  diagnosis::cluster_diagnosis after(before, made);
  for (const auto& r : made.after.config().value.resources) {
    const auto* assigned = made.after.find(cluster::assignment_key{r.name});
    if ((assigned != nullptr && !assigned->value.places.empty()) || cluster::is_held(made.after, r.name)) continue;
    const auto& line = after.of(r.name).line;
    if (const auto why = after.root_cause(r.name); why && line.wanted != config::role::stopped && line.managed)
      append(out.others, out.left_out, r.name.text + " stays stopped: " + cause_of(*why).what);
  }
}

// For the resources that lack an instance or a primary when the plan ends.
void add_rule_conflicts(plan_answer& out, const cluster::state& after, const std::vector<running_line>& running) {
  std::map<resource_name, config::role> reached;
  for (auto& line : running) reached[line.resource] = std::max(reached[line.resource], line.role);
  std::vector<resource_name> down;
  for (auto& r : after.config().value.resources)
    if (reached[r.name] < cluster::wanted_role(after, r, cluster::group_of(after, r.name))) down.push_back(r.name);
  if (down.empty()) return;
  const auto how = scheduler::outlook::all_goes_well;
  for (auto& each : scheduler::find_conflicts(after, scheduler::place_cluster(after, how), how, down)) {
    for (auto& rule : each.rules) rule = cut(std::move(rule), max_noted);
    if (!each.is_expected) out.conflicts.push_back({each.resource, each.role, std::move(each.rules)});
  }
}

} // namespace plan_detail

void add_changes(std::vector<change_line>& to, std::uint64_t& left_out, const config::cluster& before,
                 const config::cluster& after, const std::vector<resource_name>& reloadable) {
  std::set<resource_name> listed(reloadable.begin(), reloadable.end());
  std::set<std::string> reloaded; // by their names in the file
  for (auto& r : after.resources)
    if (listed.contains(r.name)) reloaded.insert(config::written_name(r));
  for (auto& c : conf::difference(before, after)) {
    bool reloads = c.restarts && reloaded.contains(c.name);
    for (auto& d : c.details) d = cut(std::move(d), max_noted);
    append(to, left_out,
           {plan_detail::kind_of(c.kind), cut(c.subject, max_noted), std::move(c.details), c.restarts && !reloads, reloads});
  }
}

void add_steps(plan_answer& out, std::vector<supervisor::planned_step> steps) {
  std::ranges::stable_sort(steps, {}, &supervisor::planned_step::wave);
  for (auto& step : steps)
    append(out.steps, out.left_out,
           {step.wave, step.kind, step.resource, step.node, cut(step.text, max_shown),
            cut(step.because, max_noted), step.kind == step_kind::act ? std::optional(step.action) : std::nullopt});
}

plan_answer answer_plan(const cluster::state& s, const ask_plan& asked, const node_name& self,
                        supervisor::known_faults faults, stamp now, const std::vector<node_name>& away) {
  using namespace plan_detail;
  plan_answer out;
  auto& before = s.config().value;
  out.version = s.version_of(cluster::configuration_key{});
  out.fencing = asked.configuration ? asked.configuration->fencing : before.fencing;
  if (asked.configuration) add_changes(out.changes, out.left_out, before, *asked.configuration, asked.reloadable);
  for (auto& d : asked.configuration ? asked.configuration->devices : before.devices) {
    if (std::ranges::count(before.devices, d) == 0) faults.untested_devices.insert(d.name);
    if (supervisor::next_disk_failure_resets(s, d)) out.last_sbd_disks.push_back(d.name);
  }
  supervisor::plan_question question{asked.configuration, asked.failing, asked.standby, supervisor::max_plan_steps,
                                     asked.settled, faults, now, true, asked.reloadable, asked.failing_sites,
                                     asked.restored, asked.after_maintenance};
  auto made = supervisor::make_plan(s, question, self);
  out.refused = cut(made.refused, max_shown);
  out.cut = made.cut;
  add_steps(out, made.steps);
  if (made.refused.empty()) promotions_to_come(out, made);
  add_waits(out, made, self);
  for (auto& o : made.others) append(out.others, out.left_out, cut(o, max_shown));
  out.leaderless = made.leaderless;
  if (!made.lost.empty() && made.refused.empty())
    out.obstacle = diagnosis::failover_obstacle_of(s, diagnosis::census(s), made);
  if (asked.with_effects && made.refused.empty()) {
    question.failing = away;
    question.failing_sites.clear();
    question.with_reasons = false;
    out.effects = diagnosis::effects_of_loss(s, supervisor::make_plan(s, question, self), made, asked.cut_off);
  }
  out.watchdog_wait = made.watchdog_wait;
  for (auto& [key, lease] : s.all<cluster::lease_key>())
    if (supervisor::fences_itself_without_quorum(s, key.node)) out.self_fencing.push_back(key.node);
  auto running = runs_after(made.after, made.lost);
  if (const auto& alone = made.without_quorum) {
    std::erase_if(running, [&](const running_line& line) { return alone->unserved.contains(line.resource); });
    for (const auto& [name, node] : alone->served_by_survivor)
      if (!alone->served_alone.contains(name)) running.push_back({name, node, config::role::started});
  }
  out.pair_addresses = cluster::pair_addresses(made.after);
  for (const auto& line : running) append(out.after, out.left_out, line);
  if (made.refused.empty() && !made.leaderless && !made.cut) {
    add_unplaced(out, s, made);
    add_rule_conflicts(out, made.after, running);
  }
  out.fails_over_by_lease = cluster::fails_over_by_lease(made.after) || cluster::has_only_pair_addresses(made.after);
  if (asked.configuration) add_deferred_stops(out, s, *asked.configuration, running);
  return out;
}

plan_answer answer_plan(const cluster::state_ptr& s, ask_plan asked, const own_knowledge& known, stamp now) {
  auto away = awaited(*s, known);
  std::erase_if(away, [&](auto& node) { return std::ranges::count(asked.failing, node) > 0; });
  asked.failing.insert(asked.failing.begin(), away.begin(), away.end());
  auto out = answer_plan(*without_stopped(s, known), asked, known.self, faults_of(*s, known), now, away);
  out.dead_addresses = dead_addresses_of(asked.configuration ? *asked.configuration : s->config().value, known);
  for (auto& node : away)
    append(out.others, out.left_out, node.text + " is assumed to stay offline: " + awaited_text(*s));
  if (known.unled) out.unled = cluster::date_of(*s, s->now());
  return out;
}

} // namespace troupe::console
