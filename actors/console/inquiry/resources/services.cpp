#include "actors/console/inquiry/resources/services.hpp"

#include "actors/cluster/addresses/address_failover.hpp"
#include "actors/cluster/attributes/conditions.hpp"
#include "actors/cluster/fencing/fence_conflicts.hpp"
#include "actors/cluster/guests.hpp"
#include "actors/cluster/holdings.hpp"
#include "actors/cluster/fencing/left_over.hpp"
#include "actors/cluster/failures/lost_starts.hpp"
#include "actors/cluster/addresses/pair_loss.hpp"
#include "actors/cluster/fencing/power_cycle.hpp"
#include "actors/cluster/readiness.hpp"
#include "actors/cluster/reports/record_text.hpp"
#include "actors/cluster/fencing/storage_access.hpp"
#include "actors/console/inquiry/addresses/address_findings.hpp"
#include "actors/console/inquiry/resources/missing_needs.hpp"
#include "actors/console/inquiry/fencing/storage_view.hpp"
#include "actors/scheduler/native/place_cluster.hpp"
#include "actors/supervisor/actions/pacing.hpp"
#include "actors/supervisor/actions/ready.hpp"
#include "actors/supervisor/actions/situation.hpp"
#include "actors/supervisor/placement/placing.hpp"
#include "agents/ocf/exit_codes.hpp"
#include "messages/config/model.hpp"
#include "messages/findings/kinds.hpp"
#include "messages/types/assert.hpp"

#include <algorithm>
#include <map>
#include <optional>
#include <set>

namespace troupe::console {

namespace service_view {

using cluster::holder;
using cluster::holder_key;

bool any_open(const cluster::state& s, const resource_name& r) {
  return cluster::any_holder_of(s, r, [&](const holder_key&, const holder& h) {
    return h.open || cluster::check_wait_of(h);
  });
}

bool any_held(const cluster::state& s, const resource_name& r) {
  bool held = false;
  cluster::for_each_holder_of(s, r, [&](const holder_key&, const holder&) { held = true; });
  return held;
}

// By what nodes report. A start that has not ended is none yet, and what is lost may be over. What was seen to run and
// could not be stopped runs on. An instance that its monitor has found stopped does not count.
bool runs_too_often(const cluster::state& s, const resource_name& r) {
  auto* configured = cluster::standing_of(s, r);
  std::uint32_t running = 0, promoted = 0;
  cluster::for_each_holder_of(s, r, [&](const holder_key& key, const holder& h) {
    auto* m = cluster::member_of(s, key.node);
    bool here = m && m->boot == key.boot && !cluster::is_lost_or_dead(*m);
    bool unstopped = std::holds_alternative<cluster::stop_failed>(h.now) && !h.doubtful;
    const auto* monitored = std::get_if<cluster::running>(&h.now);
    const bool runs = monitored != nullptr && monitored->exit_code != static_cast<int>(agents::ocf::code::not_running);
    running += here && (unstopped || runs);
    promoted += here && h.role == config::role::promoted && runs;
  });
  if (!configured) return false;
  return running > configured->may.max || (configured->may.promoted_max > 0 && promoted > configured->may.promoted_max);
}

service_state state_of(const cluster::state& s, const service_line& line, const supervisor::advice& said) {
  if (any_open(s, line.resource)) return service_state::under_way;
  auto alone = [](auto& w) { return w.why == supervisor::hold::unmanaged; };
  if (!said.waits.empty())
    return std::all_of(said.waits.begin(), said.waits.end(), alone) ? service_state::left_alone : service_state::waits;
  if (!said.steps.empty()) return service_state::due;
  if (line.wanted == config::role::stopped && !any_held(s, line.resource)) return service_state::stopped;
  if (line.assigned == log_index{}) return service_state::not_placed;
  if (line.places.empty()) return line.managed ? service_state::nowhere : service_state::left_alone;
  bool any =
      std::any_of(line.places.begin(), line.places.end(), [](auto& p) { return p.role == config::role::promoted; });
  return line.wanted == config::role::promoted && !any ? service_state::not_promoted : service_state::good;
}

class viewer {
public:
  viewer(const cluster::state& s, cluster_status& out, stamp now)
    : s_(s)
    , out_(out)
    , now_(now)
    , sees_(s)
    , missed_(cluster::missed_tickets(s)) {}

  void services() {
    auto& c = s_.config().value;
    std::map<std::string, const config::group*> groups; // not shown yet
    for (auto& g : c.groups) groups[g.name.text] = &g;
    for (auto& r : c.resources) {
      auto& name = s_.model().group_of(r.name);
      if (name.empty()) {
        one(r, nullptr);
        continue;
      }
      auto* group = std::exchange(groups[name], nullptr);
      for (auto& m : group ? group->members : std::vector<resource_name>{}) one(resource(m), group);
    }
    removed();
  }

private:
  [[nodiscard]] const config::resource& resource(const resource_name& name) const {
    auto* standing = cluster::standing_of(s_, name);
    TROUPE_ASSERT(standing, "a configuration in the log is whole");
    return *cluster::definition_of(s_, name, standing->defined_at);
  }

  void one(const config::resource& r, const config::group* group) {
    auto advice = supervisor::advise(sees_, r.name);
    service_line line;
    line.resource = r.name;
    line.group = group ? group->name.text : "";
    line.promotable = r.promotable.has_value();
    line.cloned = r.clone || r.promotable || (group && (group->clone || group->numbered));
    line.wanted = cluster::wanted_role(s_, r, line.group);
    line.managed = !cluster::left_alone(s_, r, {}, line.group);
    place(line);
    line.now = state_of(s_, line, advice);
    if (line.now == service_state::not_promoted && misses_ticket(line, true)) line.now = service_state::good;
    line.too_many = runs_too_often(s_, r.name);
    if (line.now == service_state::not_placed && placed_nowhere(r.name))
      line.now = line.managed ? service_state::nowhere : service_state::left_alone;
    bool is_down = line.now == service_state::nowhere ||
                   (line.now == service_state::left_alone && line.places.empty() && !any_held(s_, r.name));
    if (is_down && misses_ticket(line, false)) line.now = service_state::stopped;
    if (line.now == service_state::due) line.again = paused_until(advice.steps);
    add(std::move(line), advice);
  }

  // Another cluster may have it: that is as wanted.
  [[nodiscard]] bool misses_ticket(const service_line& l, bool to_be_promoted) const {
    return missed_.contains({l.resource.text, to_be_promoted}) || missed_.contains({l.group, to_be_promoted});
  }

  // The first of its steps goes out then; nullopt: at once.
  [[nodiscard]] std::optional<stamp> paused_until(const std::vector<supervisor::step>& steps) const {
    std::optional<stamp> first;
    for (auto& step : steps) {
      auto* past = s_.find(cluster::failure_key{step.at.resource, supervisor::pacing::paced_by(step)});
      auto until = past ? supervisor::pacing::paused_until(step, past->value, now_) : std::nullopt;
      if (auto* act = std::get_if<command::act>(&step.what))
        if (auto end = cluster::lost_start_pause(s_, step.at, act->action); end > now_) until = std::max(until, end);
      if (!until) return std::nullopt;
      first = std::min(first.value_or(*until), *until);
    }
    return first;
  }

  // What would be placed nowhere has no assignment: there is nothing to commit.
  bool placed_nowhere(const resource_name& r) {
    if (supervisor::too_early_to_place(s_, r)) return false;
    if (!nowhere_) {
      nowhere_.emplace();
      for (auto& item : scheduler::place_cluster(s_).items)
        if (item.places.empty()) nowhere_->insert(item.resource);
      for (auto& name : supervisor::awaiting_adoption(s_)) nowhere_->erase(name);
    }
    return nowhere_->contains(r);
  }

  void place(service_line& line) {
    auto* found = s_.find(cluster::assignment_key{line.resource});
    if (!found) return;
    line.assigned = found->version;
    line.places = found->value.places;
  }

  void add(service_line line, const supervisor::advice& advice) {
    out_.services.push_back(std::move(line));
    for (auto& w : advice.waits)
      out_.waits.push_back({w.at.resource, w.at.ordinal, w.at.node, w.why, text_of(w), w.other, w.resource});
  }

  void removed() {
    resource_name last;
    for (auto& [key, h] : s_.all<holder_key>()) {
      if (key.resource == last || cluster::standing_of(s_, key.resource)) continue;
      last = key.resource;
      service_line line;
      line.resource = key.resource;
      line.now = service_state::removed;
      add(std::move(line), supervisor::advise(sees_, key.resource));
    }
  }

  const cluster::state& s_;
  cluster_status& out_;
  stamp now_;
  supervisor::situation sees_;
  std::map<std::pair<std::string, bool>, std::string> missed_;
  std::optional<std::set<resource_name>> nowhere_; // asked only if something has no assignment
};

void overdue(cluster_status& out, const cluster::state& s, stamp now) {
  for (auto& [key, found] : s.all<holder_key>()) {
    auto& h = found.value;
    if (!h.open) continue;
    auto* defined = cluster::definition_of(s, key.resource, h.definition);
    if (!defined) continue;
    auto limit = timeout_of(*defined, h.open->action);
    if (now - h.open->since <= limit) continue;
    auto* m = cluster::member_of(s, key.node);
    bool reachable = m && m->boot == key.boot && std::holds_alternative<cluster::joined>(m->here);
    if (reachable && !m->host.launch_error.empty()) continue; // the timeout begins when the agent is launched
    out.overdue.push_back({key.resource, key.ordinal, key.node, h.open->action, h.open->id, h.open->since, limit,
                           now - h.open->since, reachable});
  }
}

void hold(proof_line& line, const resource_name& r) {
  if (line.held.size() < max_held_shown)
    line.held.push_back(r);
  else
    ++line.more;
}

void set_obstacle(proof_line& line, finding f) {
  f.node = line.node;
  line.obstacle = describe(std::move(f));
  line.spared = cut(text_of(*line.obstacle), max_shown);
}

finding_kind way_to_free(const cluster::state& s, const node_name& node) {
  if (cluster::needs_power_cycle(s, node)) return finding_kind::power_cycle_pending;
  if (cluster::would_free_left_over(s, node, config::proof_kind::operator_word)) return finding_kind::confirmation_needed;
  if (cluster::would_free_left_over(s, node, config::proof_kind::power) && !cluster::is_past_fencing(s, node))
    return finding_kind::power_fencing_needed;
  return finding_kind::fencing_not_accepted;
}

std::optional<finding> obstacle_of(const cluster::state& s, const proof_line& line) {
  if (auto broken = cluster::broken_beyond_node(s, line.node); !broken.empty()) {
    finding f{.kind = finding_kind::fencing_withheld};
    for (auto& each : broken) f.resources.push_back(each.resource);
    return f;
  }
  if (cluster::fencing_would_end_quorum(s, line.node)) return finding{.kind = finding_kind::fencing_costs_quorum};
  if (line.attempt) return std::nullopt;
  if (auto* machine = config::machine_of(s.config().value, line.node))
    return finding{.kind = finding_kind::guest_not_stopped, .resource = *machine};
  if (line.devices.empty() && !config::storage_devices_of(s.config().value, line.node).empty())
    return insufficient_storage_fencing(s, line.node);
  return std::nullopt;
}

// What a proof of death did not free, because it accepts another kind only.
void left_over(cluster_status& out, const cluster::state& s, const node_name& node) {
  auto boot = cluster::dead_but_held(s, node);
  if (!boot) return;
  proof_line line;
  line.node = node;
  line.boot = *boot;
  line.left_over = true;
  for (auto& [at, h] : s.all<holder_key>())
    if (at.node == node && at.boot <= *boot) hold(line, at.resource);
  set_obstacle(line, {.kind = way_to_free(s, node), .resources = line.held, .more_resources = line.more});
  append(out.proofs, out.left_out, std::move(line));
}

void proofs(cluster_status& out, const cluster::state& s) {
  for (auto& [key, m] : s.all<cluster::member_key>()) {
    left_over(out, s, key.node);
    bool suspected = cluster::is_braked(s, m.value);
    if (!cluster::needs_proof(s, key.node) && !(suspected && cluster::is_unclean_if_lost(s, key.node))) continue;
    if (cluster::waits_only_for_expiry(s, key.node) && has_no_power_fencing(s, key.node)) continue;
    const bool is_online = std::holds_alternative<cluster::joined>(m.value.here);
    const bool is_optional = !is_online && has_no_power_fencing(s, key.node); // for addresses with `pair-failover`
    if (is_optional && cluster::holds_only_pair_addresses(s, key.node)) continue;
    const auto waits = [&](const resource_name& r) { return !is_optional || !cluster::fails_over_in_pair(s, r); };
    proof_line line;
    line.node = key.node;
    line.boot = m.value.boot;
    line.here = is_online;
    if (auto* a = s.find(cluster::attempt_key{key.node})) {
      line.attempt = a->value.ended == cluster::attempt::end::open;
      bool failed = !line.attempt && a->value.boot == line.boot && a->value.ended != cluster::attempt::end::proved;
      if (line.attempt) line.last_failure = shortened(a->value.last_error, max_noted);
      if (failed) line.last_failure = shortened(cluster::attempt_detail(a->value), max_noted);
    }
    for (auto& d : s.config().value.devices)
      if (config::switches_power_of(d, key.node)) line.devices.push_back(d.name);
    auto shutters = config::storage_devices_of(s.config().value, key.node);
    if (cluster::worth_shutting_out(s, key.node))
      for (auto* d : shutters) line.devices.push_back(d->name);
    if (auto obstacle = obstacle_of(s, line)) set_obstacle(line, std::move(*obstacle));
    for (auto& [at, h] : s.all<holder_key>())
      if (at.node == key.node && waits(at.resource)) hold(line, at.resource);
    if (auto* unseen = s.find(cluster::inventory_key{key.node}))
      for (auto& r : unseen->value.pending)
        if (!s.find(holder_key{r, 0, key.node, unseen->value.boot}) && waits(r)) hold(line, r);
    append(out.proofs, out.left_out, std::move(line));
  }
}

} // namespace service_view

service_lines services_of(const cluster::state& s, stamp now) {
  cluster_status out;
  service_view::viewer(s, out, now).services();
  add_missing_needs(out, s);
  return {std::move(out.services), std::move(out.waits)};
}

void add_services(cluster_status& out, const cluster::state& s, stamp now) {
  add_services(out, s, now, services_of(s, now));
}

void add_services(cluster_status& out, const cluster::state& s, stamp now, const service_lines& services) {
  out.services.insert(out.services.end(), services.lines.begin(), services.lines.end());
  out.waits.insert(out.waits.end(), services.waits.begin(), services.waits.end());
  for (auto& a : out.attempts) a.age = now - a.opened_at;
  service_view::overdue(out, s, now);
  service_view::proofs(out, s);
}

void add_stopped(cluster_status& out, const own_knowledge& known) {
  if (known.stopped.instances.empty()) return;
  finding stopped{.kind = finding_kind::stopped_without_quorum, .node = known.self, .cause = known.stopped.why};
  for (auto& [resource, ordinal] : known.stopped.instances) {
    stopped.resources.push_back(resource);
    out.waits.push_back(
        {resource, ordinal, known.self, wait_reason::alone, stopped_text(resource, known.self, known.stopped.why)});
  }
  const std::set names(stopped.resources.begin(), stopped.resources.end());
  for (auto& line : out.services)
    if (names.contains(line.resource)) line.now = service_state::waits;
  add(out.findings, std::move(stopped));
}

} // namespace troupe::console
