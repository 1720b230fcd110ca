#include "actors/cluster/requests/restarts.hpp"

#include "actors/cluster/holdings.hpp"
#include "actors/cluster/operations/kind_rules.hpp"
#include "actors/cluster/operations/progress_directives.hpp"
#include "actors/cluster/readiness.hpp"
#include "messages/config/model.hpp"

#include <algorithm>
#include <set>

namespace troupe::cluster {

namespace restart_detail {

using command::restart_baseline, command::restart_instance, command::restart_progress, command::restart_state;
constexpr auto restart_kind = command::directive_kind::restart;

std::vector<directive_key> all_restarts(const state& s) {
  std::vector<directive_key> keys;
  const auto& all = s.all<directive_key>();
  for (auto at = all.lower_bound({restart_kind}); at != all.end() && at->first.kind == restart_kind; ++at)
    keys.push_back(at->first);
  return keys;
}

const restart_progress& progress_of(const state& s, const directive_key& key) {
  const auto& progress = s.find(key)->value.restart;
  TROUPE_ASSERT(progress.has_value(), "a restart directive has no progress");
  return *progress;
}

bool awaits(const restart_progress& p, const resource_name& resource) {
  return std::ranges::count(p.awaited, resource, &restart_baseline::resource) > 0;
}

// The resources, and everything that a group or a mandatory order stops with them.
std::set<resource_name> with_dependents(const state& s, const std::vector<resource_name>& named) {
  const auto stops_too = [](const config::resolved_order& o) { return o.is_mandatory() && o.rule.symmetrical; };
  return config::with_dependents(s.model(), {named.begin(), named.end()}, {.order = stops_too});
}

bool is_offline(const state& s, const node_name& node) {
  const auto* m = member_of(s, node);
  return m == nullptr || !is_present(*m);
}

std::uint32_t places_of(const state& s, const resource_name& resource) {
  const auto* assigned = s.find(assignment_key{resource});
  return assigned != nullptr ? static_cast<std::uint32_t>(assigned->value.places.size()) : 0;
}

// An operator may have stopped or demoted it in the meantime, or drained a node.
bool is_back(const state& s, const restart_baseline& before) {
  const auto* configured = standing_of(s, before.resource);
  if (configured == nullptr) return true;
  const auto places = places_of(s, before.resource);
  const auto now = healthy_instances(s, before.resource);
  if (now.running < std::min(before.running, places)) return false;
  if (now.promoted >= std::min({before.promoted, places, configured->may.promoted_max})) return true;
  const auto& defined = *definition_of(s, before.resource, configured->defined_at);
  return wanted_role(s, defined, group_of(s, before.resource)) != config::role::promoted;
}

void abort_with(restart_progress& p, restart_state why, const resource_name& resource, const node_name& node) {
  p.state = why;
  p.resource = resource;
  p.node = node;
  for (auto& each : p.remaining) each.due = false;
}

// A restart that only waited for the end of maintenance would surprise the operator, perhaps days later.
void abort_if_disturbed(const state& s, restart_progress& p) {
  for (const auto& each : p.remaining)
    if (left_alone(s, each.resource, each.node, group_of(s, each.resource)))
      return abort_with(p, restart_state::unmanaged, each.resource, each.node);
  auto offline = !p.node.empty() && is_offline(s, p.node) ? p.node : node_name{};
  for (const auto& each : p.awaited)
    for_each_holder_of(s, each.resource, [&](const holder_key& key, const holder&) {
      if (is_offline(s, key.node)) offline = key.node;
    });
  if (!offline.empty()) abort_with(p, restart_state::node_lost, {}, offline);
}

bool is_numbered(const state& s, const resource_name& resource) {
  const auto* configured = standing_of(s, resource);
  return configured != nullptr && definition_of(s, resource, configured->defined_at)->numbered;
}

// Returns false when the restart is complete.
bool advance_one(const state& s, restart_progress& p) {
  note_restart_progress(s, p);
  if (p.state != restart_state::running || std::ranges::any_of(p.remaining, &restart_instance::due)) return true;
  if (first_not_back(s, p) != nullptr) return true;
  if (p.remaining.empty()) return false;
  take_restart_step(s, p);
  return true;
}

} // namespace restart_detail

std::vector<resource_name> restarted_resources(const state& s, const std::string& subject) {
  return s.model().members(subject);
}

command::restart_baseline healthy_instances(const state& s, const resource_name& resource) {
  command::restart_baseline out{resource};
  for_each_holder_of(s, resource, [&](const holder_key&, const holder& h) {
    if (!is_ready(h) || h.open) return;
    ++out.running;
    if (h.role == config::role::promoted) ++out.promoted;
  });
  return out;
}

const command::restart_baseline* first_not_back(const state& s, const command::restart_progress& p) {
  for (const auto& before : p.awaited)
    if (!restart_detail::is_back(s, before)) return &before;
  return nullptr;
}

void note_restart_progress(const state& s, command::restart_progress& p) {
  using namespace restart_detail;
  std::erase_if(p.remaining, [&](const restart_instance& i) { return holder_on(s, i.resource, i.node) == nullptr; });
  abort_if_disturbed(s, p);
}

// Nodes with a promoted instance come last, after those with only a promoted dependent.
void take_restart_step(const state& s, command::restart_progress& p) {
  using namespace restart_detail;
  const auto is_promoted = [&](const resource_name& resource, const node_name& node) {
    const auto* h = holder_on(s, resource, node);
    return h != nullptr && h->role == config::role::promoted;
  };
  std::map<node_name, int> rank;
  for (const auto& each : p.awaited)
    for_each_holder_of(s, each.resource, [&](const holder_key& key, const holder& h) {
      if (h.role == config::role::promoted) rank[key.node] = 1;
    });
  for (const auto& each : p.remaining)
    if (is_promoted(each.resource, each.node)) rank[each.node] = 2;
  auto& next = *std::ranges::min_element(p.remaining, {}, [&](const restart_instance& i) { return rank[i.node]; });
  p.node = next.node;
  next.due = true;
  if (is_numbered(s, next.resource)) return;
  for (auto& each : p.remaining) each.due = each.node == p.node;
}

std::optional<log_index> restart_due(const state& s, const resource_name& resource, const node_name& node) {
  for (const auto& key : restart_detail::all_restarts(s))
    for (const auto& each : restart_detail::progress_of(s, key).remaining)
      if (each.due && each.resource == resource && each.node == node) return s.version_of(key);
  return std::nullopt;
}

command::restart_progress rules::begin_restart(const state& s, const command::directive& c) {
  using namespace restart_detail;
  restart_progress p;
  const auto named = restarted_resources(s, c.subject);
  for (const auto& r : named)
    for_each_holder_of(s, r, [&](const holder_key& key, const holder&) {
      if (c.node.empty() || key.node == c.node) p.remaining.push_back({r, key.node});
    });
  for (const auto& r : with_dependents(s, named)) {
    auto before = healthy_instances(s, r);
    // Instances that are still starting count too, so that a clone loses only one at a time.
    if (std::ranges::count(named, r) > 0) {
      before.running = 0;
      for_each_holder_of(s, r, [&](const holder_key&, const holder&) { ++before.running; });
    }
    if (before.running > 0) p.awaited.push_back(before);
  }
  return p;
}

refusal rules::check_restart(const state& s, const command::directive& c) {
  using namespace restart_detail;
  auto p = begin_restart(s, c);
  if (std::max(p.remaining.size(), p.awaited.size()) > command::max_restart_instances) return refusal::too_large;
  for (const auto& key : all_restarts(s)) {
    const auto& other = progress_of(s, key);
    const bool overlaps = key.subject == c.subject || std::ranges::any_of(p.awaited, [&](const auto& each) {
                            return awaits(other, each.resource);
                          });
    if (overlaps && other.state == restart_state::running) return refusal::act_open;
  }
  if (p.remaining.empty()) return refusal::not_held;
  // An instance of an earlier boot cannot be stopped, and its restart would count as complete at once.
  auto is_in_current_boot = [&](const restart_instance& i) { return holder_on(s, i.resource, i.node) != nullptr; };
  if (std::ranges::none_of(p.remaining, is_in_current_boot)) return refusal::not_held;
  abort_if_disturbed(s, p);
  if (p.state == restart_state::running) return refusal::none;
  return p.state == restart_state::node_lost ? refusal::not_joined : refusal::wrong_phase;
}

void rules::advance_restarts(transaction& t) {
  using namespace restart_detail;
  for (const auto& key : all_restarts(t.now())) {
    if (progress_of(t.now(), key).state != restart_state::running) continue;
    if (open_operation_behind(t.now(), key) != nullptr) continue;
    auto record = t.now().find(key)->value;
    if (advance_one(t.now(), *record.restart))
      t.put(key, std::move(record));
    else
      t.erase(key);
  }
}

void rules::abort_restarts(transaction& t, const resource_name& failing, const node_name& node) {
  using namespace restart_detail;
  for (const auto* open : open_operations(t.now())) {
    const auto* p = std::get_if<restart_progress>(&open->step);
    if (p == nullptr || p->state != restart_state::running || !awaits(*p, failing)) continue;
    auto r = *open;
    abort_with(std::get<restart_progress>(r.step), restart_state::resource_failed, failing, node);
    store_operation(t, std::move(r));
  }
  for (const auto& key : all_restarts(t.now()))
    if (const auto& p = progress_of(t.now(), key); p.state == restart_state::running && awaits(p, failing))
      t.update(key, [&](directive& d) { abort_with(*d.restart, restart_state::resource_failed, failing, node); });
}

void rules::forget_aborted_restarts(transaction& t, const resource_name& cleaned) {
  using namespace restart_detail;
  for (const auto& key : all_restarts(t.now()))
    if (const auto& p = progress_of(t.now(), key);
        p.state != restart_state::running && (cleaned.empty() || awaits(p, cleaned)))
      erase_progress_directive(t, key);
}

} // namespace troupe::cluster
