// The condition of a resource. Its cause is found in causes.cpp.
#include "actors/diagnosis/diagnosis.hpp"

#include "actors/cluster/addresses/address_tracking.hpp"
#include "actors/cluster/attributes/conditions.hpp"
#include "actors/cluster/failures/lost_starts.hpp"
#include "actors/cluster/what_if.hpp"
#include "actors/scheduler/native/place_cluster.hpp"
#include "actors/supervisor/actions/pacing.hpp"
#include "actors/supervisor/actions/situation.hpp"
#include "actors/supervisor/placement/placing.hpp"
#include "actors/supervisor/survival/successor.hpp"
#include "agents/ocf/exit_codes.hpp"

#include <algorithm>

namespace troupe::diagnosis {

namespace conditions {

using cluster::holder;
using cluster::holder_key;
using command::directive_kind;
using config::role;
using console::service_state;
using supervisor::takeover;

std::size_t promoted_in(const std::vector<command::placement>& places) {
  return static_cast<std::size_t>(std::ranges::count(places, role::promoted, &command::placement::role));
}

std::int32_t exit_code_of(const holder& h) {
  return std::visit(
      []<class Phase>(const Phase& now) -> std::int32_t {
        if constexpr (requires { now.exit_code; }) return now.exit_code;
        return 0;
      },
      h.now);
}

void judge_new_instance(instance& planned, takeover verdict) {
  if (supervisor::cannot_start(verdict)) planned.state = instance_state::failed;
  if (verdict == takeover::promote_failed) planned.role = role::started;
  if (verdict == takeover::lags) planned.doubt = blocker_kind::lagging;
  if (verdict == takeover::gated) planned.doubt = blocker_kind::late_fencing;
}

// By what nodes report. An unfinished start and a lost instance do not count, and neither does one that its monitor has
// found stopped. One that could not be stopped does.
bool runs_too_often(const cluster::state& s, const resource_name& r) {
  std::uint32_t running = 0;
  std::uint32_t promoted = 0;
  cluster::for_each_holder_of(s, r, [&](const holder_key& key, const holder& h) {
    const auto* m = cluster::member_of(s, key.node);
    if (m == nullptr || m->boot != key.boot || cluster::is_lost_or_dead(*m)) return;
    const bool runs = std::holds_alternative<cluster::running>(h.now) &&
                      exit_code_of(h) != static_cast<int>(agents::ocf::code::not_running);
    if (runs || (std::holds_alternative<cluster::stop_failed>(h.now) && !h.doubtful)) ++running;
    if (runs && h.role == role::promoted) ++promoted;
  });
  const auto& may = cluster::standing_of(s, r)->may;
  return running > may.max || (may.promoted_max > 0 && promoted > may.promoted_max);
}

service_state state_by_advice(const cluster::state& s, const console::service_line& line,
                              const supervisor::advice& advice) {
  const auto is_busy = [](const holder_key&, const holder& h) { return h.open || cluster::check_wait_of(h); };
  if (cluster::any_holder_of(s, line.resource, is_busy)) return service_state::under_way;
  const auto is_unmanaged = [](const auto& w) { return w.why == supervisor::hold::unmanaged; };
  if (!advice.waits.empty())
    return std::ranges::all_of(advice.waits, is_unmanaged) ? service_state::left_alone : service_state::waits;
  if (!advice.steps.empty()) return service_state::due;
  if (line.wanted == role::stopped && !cluster::is_held(s, line.resource)) return service_state::stopped;
  if (line.assigned == log_index{}) return service_state::not_placed;
  if (line.places.empty()) return line.managed ? service_state::nowhere : service_state::left_alone;
  return line.wanted == role::promoted && promoted_in(line.places) == 0 ? service_state::not_promoted
                                                                        : service_state::good;
}

// When the first of the steps goes out. Unset: at once.
std::optional<stamp> paused_until(const cluster::state& s, const std::vector<supervisor::step>& steps, stamp now) {
  std::optional<stamp> first;
  for (const auto& step : steps) {
    const auto* past = s.find(cluster::failure_key{step.at.resource, supervisor::pacing::paced_by(step)});
    auto until = past != nullptr ? supervisor::pacing::paused_until(step, past->value, now) : std::nullopt;
    if (const auto* act = std::get_if<command::act>(&step.what))
      if (const auto end = cluster::lost_start_pause(s, step.at, act->action); end > now) until = std::max(until, end);
    if (!until) return std::nullopt;
    first = std::min(first.value_or(*until), *until);
  }
  return first;
}

} // namespace conditions

using namespace conditions;

role served_role(const std::vector<instance>& instances) {
  auto best = role::stopped;
  for (const auto& each : instances)
    if (works(each.state) && !each.doubt) best = std::max(best, each.role);
  return best;
}

cluster_diagnosis::cluster_diagnosis(const cluster::state& s, console::own_knowledge known, stamp now)
  : s_(s)
  , origin_(s)
  , known_(std::move(known))
  , now_(now)
  , sightings_(console::sightings_of(s, known_))
  , missed_tickets_(cluster::missed_tickets(s)) {
  for (const auto& [key, m] : s.all<cluster::member_key>())
    if (known_.unled && key.node != known_.self && !known_.answering.contains(key.node)) silent_.insert(key.node);
}

cluster_diagnosis::cluster_diagnosis(const cluster::state& before, const supervisor::plan& made,
                                     std::set<node_name> silent)
  : s_(made.after)
  , origin_(before)
  , now_(s_.now())
  , silent_(std::move(silent))
  , lost_(made.lost)
  , missed_tickets_(cluster::missed_tickets(s_)) {}

bool cluster_diagnosis::is_local() const {
  return known_.unled || !known_.stalled.empty() || !known_.stopped.instances.empty() || !sightings_.empty();
}

std::vector<instance> cluster_diagnosis::instances_of(const resource_name& r) const {
  const auto seen = sightings_.find(r);
  std::vector<instance> out;
  cluster::for_each_holder_of(s_, r, [&](const holder_key& key, const holder& h) {
    if (seen != sightings_.end()) { // only a peer that this node does not see may still serve
      if (seen->second.why && key.node != known_.self)
        out.push_back({key.node, role::started, instance_state::unknown});
      return;
    }
    auto& each = out.emplace_back(key.node, h.role, cluster::state_of(s_, key, h), cluster::unfinished_action(h),
                                  exit_code_of(h));
    if (silent_.contains(key.node) && each.state < instance_state::failed) each.state = instance_state::unknown;
    if (works(each.state) && &origin_ != &s_)
      judge_new_instance(each, supervisor::judge_successor(origin_, r, key.node, h.role));
  });
  if (seen != sightings_.end() && !seen->second.serving.empty())
    out.push_back({seen->second.serving, role::started, instance_state::serving});
  for (auto& each : out)
    if (works(each.state) && !known_.unled && cluster::is_unfit(s_, r, each.node))
      each.doubt = blocker_kind::unfit_node;
  return out;
}

resource_condition& cluster_diagnosis::without_cause(const resource_name& r) {
  const auto [at, is_new] = conditions_.try_emplace(r);
  auto& c = at->second;
  if (!is_new) return c;
  if (!situation_) situation_ = std::make_shared<supervisor::situation>(s_);
  const auto advice = supervisor::advise(*situation_, r);
  c.line.resource = r;
  c.line.now = service_state::removed;
  c.instances = instances_of(r);
  for (const auto& w : advice.waits)
    c.waits.push_back({w.at.resource, w.at.ordinal, w.at.node, w.why, text_of(w), w.other, w.resource});
  if (cluster::standing_of(s_, r) != nullptr) read_state(c, advice);
  read_own_knowledge(c);
  find_missing_instances(c);
  return c;
}

void cluster_diagnosis::read_state(resource_condition& c, const supervisor::advice& advice) {
  auto& line = c.line;
  const auto& r = *cluster::configured_definition(s_, line.resource);
  line.group = s_.model().group_of(r.name);
  const auto* group = line.group.empty() ? nullptr : s_.model().named(line.group).as_group;
  line.promotable = r.promotable.has_value();
  line.cloned = r.clone || r.promotable || (group != nullptr && (group->clone || group->numbered));
  line.wanted = cluster::wanted_role(s_, r, line.group);
  line.managed = !cluster::left_alone(s_, r, {}, line.group);
  line.too_many = runs_too_often(s_, r.name);
  if (const auto* assigned = s_.find(cluster::assignment_key{r.name})) {
    line.assigned = assigned->version;
    line.places = assigned->value.places;
  }
  line.now = state_by_advice(s_, line, advice);
  if (line.now == service_state::not_placed && is_placed_nowhere(r.name))
    line.now = line.managed ? service_state::nowhere : service_state::left_alone;
  if (line.now == service_state::nowhere && !c.instances.empty() && maintenance_of(r.name))
    line.now = service_state::left_alone;
  if (line.now == service_state::due) line.again = paused_until(s_, advice.steps, now_);
  // Without its ticket, it is as wanted: another cluster may run it.
  if (line.now == service_state::not_promoted && !missing_ticket(line, true).empty()) line.now = service_state::good;
  const bool is_down = line.now == service_state::nowhere ||
                       (line.now == service_state::left_alone && line.places.empty() && c.instances.empty());
  if (is_down && !missing_ticket(line, false).empty()) line.now = service_state::stopped;
}

// The assignment and the waits of a pair's address follow from holders that may be out of date.
void cluster_diagnosis::read_own_knowledge(resource_condition& c) const {
  auto& line = c.line;
  const auto& r = line.resource;
  for (const auto& [stopped, ordinal] : known_.stopped.instances) {
    if (stopped != r) continue;
    line.now = service_state::waits;
    c.waits.push_back({r, ordinal, known_.self, console::wait_reason::alone,
                       console::stopped_text(r, known_.self, known_.stopped.why)});
  }
  const auto found = sightings_.find(r);
  if (found == sightings_.end()) return;
  const auto& seen = found->second;
  c.waits.clear();
  line.too_many = false;
  line.again.reset();
  line.unserved = seen.why.has_value();
  line.now = seen.is_stopped                     ? service_state::stopped
             : line.unserved || seen.is_unwanted ? service_state::waits
                                                 : service_state::good;
  if (line.now == service_state::good) line.places = {command::placement{seen.serving}};
  if (seen.is_unwanted)
    c.waits.push_back(
        {r, 0, seen.serving, console::wait_reason::not_joined, text_of(r, seen, known_.self), seen.serving});
}

void cluster_diagnosis::find_missing_instances(resource_condition& c) {
  auto& line = c.line;
  const auto& r = line.resource;
  for (const auto& w : c.waits) {
    const auto there = std::ranges::find(c.instances, w.node, &instance::node);
    if (w.why == supervisor::hold::unmanaged && (there == c.instances.end() || there->state == instance_state::failed))
      c.left_down.push_back(w.node);
  }
  if (line.wanted == role::stopped) return;
  if (line.now == service_state::left_alone && line.places.empty() && cluster::may_be_active(s_, r).active == 0)
    c.left_down.emplace_back();
  if (line.now != service_state::good || !line.cloned) return;
  // The scheduler leaves a clone with the instances that it has, so only another placement shows a missing one.
  const auto& may = cluster::standing_of(s_, r)->may;
  const auto is_left_alone = [&](const config::node& n) { return maintenance_of(r, n.name).has_value(); };
  if ((line.places.size() >= may.max && promoted_in(line.places) >= may.promoted_max) ||
      std::ranges::none_of(s_.config().value.nodes, is_left_alone) || supervisor::too_early_to_place(s_, r))
    return;
  const auto& wanted = places_if(assumption::all_managed, r);
  const bool lacks_instance = wanted.size() > line.places.size();
  if (!lacks_instance && promoted_in(wanted) <= promoted_in(line.places)) return;
  for (const auto& p : wanted) {
    const auto now = std::ranges::find(line.places, p.node, &command::placement::node);
    if ((now != line.places.end() && (lacks_instance || now->role >= p.role)) || !maintenance_of(r, p.node)) continue;
    line.now = service_state::left_alone;
    return c.left_down.push_back(p.node);
  }
}

// A resource that was never placed anywhere has no assignment, because there is nothing to commit.
bool cluster_diagnosis::is_placed_nowhere(const resource_name& r) {
  if (supervisor::too_early_to_place(s_, r)) return false;
  if (!placed_nowhere_) {
    placed_nowhere_.emplace();
    for (const auto& item : scheduler::place_cluster(s_).items)
      if (item.places.empty()) placed_nowhere_->insert(item.resource);
    for (const auto& name : supervisor::awaiting_adoption(s_)) placed_nowhere_->erase(name);
  }
  return placed_nowhere_->contains(r);
}

std::string cluster_diagnosis::missing_ticket(const console::service_line& line, bool to_be_promoted) const {
  for (const auto& name : {line.resource.text, line.group})
    if (const auto found = missed_tickets_.find({name, to_be_promoted}); found != missed_tickets_.end())
      return found->second;
  return {};
}

bool cluster_diagnosis::lacks_ticket(const resource_name& r, role served) {
  const auto& line = without_cause(r).line;
  return !missing_ticket(line, false).empty() || (served != role::stopped && !missing_ticket(line, true).empty());
}

// Empty if the assumption changes nothing that the one before it has not.
const std::vector<command::placement>& cluster_diagnosis::places_if(assumption assumed, const resource_name& r) {
  const auto [at, is_new] = placements_.try_emplace(assumed);
  if (!is_new) return at->second[r];
  auto configuration = s_.config().value;
  bool changes = false;
  const auto supposed = cluster::what_if(s_, [&](cluster::transaction& t) {
    changes = cluster::suppose_lifted(t, directive_kind::maintenance);
    for (auto& each : configuration.resources) changes = !std::exchange(each.managed, true) || changes;
    if (assumed >= assumption::no_standby) changes = cluster::suppose_lifted(t, directive_kind::standby);
    if (assumed >= assumption::no_bans) changes = cluster::suppose_lifted(t, directive_kind::ban);
    if (assumed < assumption::all_online) return;
    changes = false;
    for (const auto& n : configuration.nodes) {
      const bool acts = cluster::acting_session(s_, n.name) && s_.now() >= cluster::member_of(s_, n.name)->acts_from;
      if (acts || std::ranges::contains(lost_, n.name)) continue;
      cluster::suppose_online(t, n.name);
      changes = true;
    }
  });
  if (changes)
    for (auto& item : scheduler::place_part(supposed, configuration, {}, scheduler::outlook::all_goes_well).items)
      at->second[item.resource] = std::move(item.places);
  return at->second[r];
}

} // namespace troupe::diagnosis
