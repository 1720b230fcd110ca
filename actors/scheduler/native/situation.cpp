#include "actors/scheduler/native/situation.hpp"

#include "actors/cluster/fencing/fence_conflicts.hpp"
#include "actors/cluster/fencing/fence_tests.hpp"
#include "actors/cluster/guests.hpp"
#include "actors/cluster/holdings.hpp"
#include "actors/cluster/fencing/power_cycle.hpp"
#include "messages/config/model.hpp"

#include <algorithm>

namespace troupe::scheduler {

using command::directive_kind;

void name_index::sort() {
  std::sort(items_.begin(), items_.end());
}

std::optional<std::size_t> name_index::find(std::string_view name) const {
  auto at = std::lower_bound(items_.begin(), items_.end(), std::pair{name, std::size_t{0}});
  if (at == items_.end() || at->first != name) return {};
  return at->second;
}

situation::situation(const cluster::state& s)
  : situation(s, s.config().value) {}

situation::situation(const cluster::state& s, const config::cluster& part)
  : state_(s)
  , config_(part)
  , model_(&part == &s.config().value ? s.shared_model() : std::make_shared<const config::model>(part))
  , directed_(!s.all<cluster::directive_key>().empty()) {
  for (std::size_t i = 0; i < config_.nodes.size(); ++i) nodes_.add(config_.nodes[i].name.text, i);
  nodes_.sort();
  read_places();
  read_nodes();
}

const cluster::directive* situation::directive(directive_kind kind, const std::string& subject) const {
  if (!directed_) return nullptr;
  auto* found = state_.find(cluster::directive_key{kind, subject});
  return found ? &found->value : nullptr;
}

namespace {

struct use_by_presence {
  node_use operator()(const cluster::joined&) const { return node_use::candidate; }
  node_use operator()(const cluster::detached&) const { return node_use::keeps_only; }
  node_use operator()(const cluster::under_suspicion&) const { return node_use::keeps_only; }
  node_use operator()(const cluster::never_seen&) const { return node_use::never_seen; }
  node_use operator()(const cluster::lost&) const { return node_use::lost; }
  node_use operator()(const cluster::down&) const { return node_use::down; }
  node_use operator()(const cluster::left&) const { return node_use::left; }
};

bool has_open_attempt(const cluster::state& s, const node_name& node) {
  auto* attempt = s.find(cluster::attempt_key{node});
  return attempt && attempt->value.ended == cluster::attempt::end::open;
}

// A requested fencing may fail or be cancelled. So the node keeps its resources, unless it is drained first.
bool is_under_test(const cluster::state& s, const node_name& node) {
  return cluster::fencing_ordered(s, node) && has_open_attempt(s, node);
}

// A node that is up and waits to be fenced. Where no device will come for it, what did not stop is stuck there, and the
// rest may as well go on.
bool to_be_fenced(const cluster::state& s, const node_name& node, bool stop_failed) {
  if (has_open_attempt(s, node) && (stop_failed || !is_under_test(s, node))) return true;
  return stop_failed && (s.config().value.fencing == config::fencing_policy::devices || cluster::is_guest(s, node)) &&
         cluster::broken_beyond_node(s, node).empty() && !cluster::failed_stops_are_left_alone(s, node) &&
         !cluster::failed_stops_are_tried_again(s, node) && !cluster::fencing_would_end_quorum(s, node);
}

} // namespace

void situation::read_nodes() {
  std::vector<bool> stop_failed(config_.nodes.size(), false);
  for (auto& [key, h] : state_.all<cluster::holder_key>())
    if (cluster::needs_death(h.value))
      if (auto n = node(key.node)) stop_failed[*n] = true;
  auto drained = cluster::node_to_drain(state_);
  for (std::size_t i = 0; i < config_.nodes.size(); ++i) {
    auto& name = config_.nodes[i].name;
    auto* m = cluster::member_of(state_, name);
    auto use = m && m->configured ? std::visit(use_by_presence{}, m->here) : node_use::left;
    bool up = use == node_use::candidate || use == node_use::keeps_only;
    if (use == node_use::candidate && cluster::rests_until(state_, name)) use = node_use::resting;
    if (up && use != node_use::keeps_only && (state_.now() < m->acts_from || is_under_test(state_, name)))
      use = node_use::gated;
    if (up && use != node_use::keeps_only && !m->host.launch_error.empty()) use = node_use::faulty;
    if (up && to_be_fenced(state_, name, stop_failed[i]))
      use = node_use::condemned;
    else if (up && directive(directive_kind::standby, name.text))
      use = node_use::standby;
    else if (up && (name == drained || cluster::is_drained_for_test(state_, name) ||
                    cluster::is_to_be_emptied(state_, config_.nodes[i])))
      use = node_use::emptied;
    if (directive(directive_kind::maintenance, name.text)) use = node_use::maintenance;
    if (config_.nodes[i].witness) use = node_use::witness;
    uses_.push_back(use);
  }
}

std::optional<std::size_t> situation::resource(const resource_name& name) const {
  auto& found = model_->named(name.text);
  return found.as_resource ? std::optional(found.position) : std::nullopt;
}

void situation::read_places() {
  assigned_.resize(config_.resources.size());
  held_.resize(config_.resources.size());
  for (std::size_t r = 0; r < config_.resources.size(); ++r) {
    auto& name = config_.resources[r].name;
    if (auto* a = state_.find(cluster::assignment_key{name})) assigned_[r] = &a->value.places;
    cluster::for_each_holder_of(state_, name, [&](const cluster::holder_key& key, const cluster::holder& h) {
      auto n = node(key.node);
      auto& places = held_[r];
      bool known = !n || std::any_of(places.begin(), places.end(), [&](auto& p) { return p.node == *n; });
      if (!known) places.push_back({*n, h.role});
    });
  }
}

void situation::assume(const std::vector<command::assignment>& items) {
  for (auto& item : items)
    if (auto r = resource(item.resource)) assigned_[*r] = &item.places;
}

const config::group* situation::group_of(std::size_t r) const {
  auto* group = model_->resources()[r].parent;
  return group ? group->as_group : nullptr;
}

bool situation::unmanaged(std::size_t r) const {
  auto* group = group_of(r);
  return cluster::left_alone(state_, config_.resources[r], {}, group ? group->name.text : std::string{});
}

config::role situation::target(std::size_t r) const {
  auto& resource = config_.resources[r];
  if (auto* said = directive(directive_kind::target_role, resource.name.text)) return said->role;
  auto* group = group_of(r);
  if (auto* said = group ? directive(directive_kind::target_role, group->name.text) : nullptr) return said->role;
  return resource.target;
}

static bool has_several_instances(const situation& now, std::size_t r) {
  const auto& resource = now.config().resources[r];
  const auto* group = now.group_of(r);
  return resource.clone || resource.promotable || (group && group->clone);
}

// No action runs on a gated node, so a move away from it has not begun.
static bool runs_behind_gate(const cluster::state& s, const situation& now, std::size_t r,
                             const std::vector<present_place>& held) {
  if (held.size() != 1 || now.use_of(held.front().node) != node_use::gated || has_several_instances(now, r)) return false;
  const auto& node = now.config().nodes[held.front().node].name;
  const auto* h = s.find(cluster::holder_key{now.config().resources[r].name, 0, node, cluster::member_of(s, node)->boot});
  return h != nullptr && !h->value.open && std::holds_alternative<cluster::running>(h->value.now);
}

// Of a plain resource that may be active twice: one place, where it is wanted, else on a node that is up.
std::vector<present_place> situation::held(std::size_t r) const {
  auto places = held_[r];
  if (has_several_instances(*this, r) || places.size() < 2) return places;
  auto rank = [&](const present_place& p) {
    auto* wanted = assigned_[r];
    bool here = wanted && std::any_of(wanted->begin(), wanted->end(),
                                      [&](auto& w) { return w.node == config_.nodes[p.node].name; });
    return here ? 0 : uses_[p.node] <= node_use::maintenance ? 1 : 2;
  };
  return {*std::min_element(places.begin(), places.end(), [&](auto& a, auto& b) { return rank(a) < rank(b); })};
}

std::vector<present_place> situation::present(std::size_t r) const {
  if (unmanaged(r)) return held(r);
  if (target(r) == config::role::stopped) return {};
  if (!assigned_[r] || runs_behind_gate(state_, *this, r, held_[r])) return held(r);
  std::vector<present_place> places;
  if (assigned_[r]->empty()) { // a stop request has ended, and could not stop what is on a node in maintenance
    places = held(r);
    std::erase_if(places, [&](auto& p) { return uses_[p.node] != node_use::maintenance; });
  }
  // A suspected or gated node keeps what it holds, but not what was only on its way there.
  auto never_arrived = [&](std::size_t n) {
    if (uses_[n] != node_use::keeps_only && uses_[n] != node_use::gated) return false;
    if (std::ranges::count(held_[r], n, &present_place::node) > 0) return false;
    if (uses_[n] == node_use::gated) return !cluster::has_test_gate(state_, config_.nodes[n].name); // it may restart
    return std::holds_alternative<cluster::under_suspicion>(cluster::member_of(state_, config_.nodes[n].name)->here);
  };
  for (auto& p : *assigned_[r]) {
    auto n = node(p.node);
    if (!n || never_arrived(*n)) continue;
    if (uses_[*n] != node_use::faulty)
      places.push_back({*n, p.role});
    else if (auto there = std::ranges::find(held_[r], *n, &present_place::node); there != held_[r].end())
      places.push_back({*n, std::min(p.role, there->role)});
  }
  return places;
}

} // namespace troupe::scheduler
