// Finds the resources whose advice a change of the state may affect.
#include "actors/cluster/addresses/address_leases.hpp"
#include "actors/cluster/readiness.hpp"
#include "actors/env/plant_hooks.hpp"
#include "actors/supervisor/actions/ready.hpp"
#include "actors/supervisor/actions/situation.hpp"
#include "messages/config/model.hpp"

#include <algorithm>

namespace troupe::supervisor {

using cluster::holder_key;

void readiness::set_late_nodes(std::set<node_name> late) {
  if (late == context_.late) return;
  context_.late = std::move(late);
  for (auto& [name, waits] : waiting_) dirty_.insert(name);
}

void readiness::set_failing_nodes(std::set<node_name> failing) {
  if (failing == context_.failing) return;
  context_.failing = std::move(failing);
  for (auto& [name, waits] : waiting_) dirty_.insert(name);
}

// No order constraint leads from a retired instance to the resources that replace it.
void readiness::note_replacements(const cluster::state& s) {
  auto& replaced = context_.replaced;
  if (!replaced) replaced = std::make_shared<const replacements>(s);
  std::set<std::size_t> handovers;
  for (auto& name : changed_)
    for (auto one : replaced->from(name)) handovers.insert(one);
  for (auto one : handovers) changed_.insert(replaced->at(one).to.begin(), replaced->at(one).to.end());
  // The last retired instance has stopped.
  if (!handovers.empty() && s.all<cluster::definition_key>().size() == s.config().resources.size())
    replaced = std::make_shared<const replacements>(s);
}

void readiness::know(const cluster::state& s) {
  context_.replaced.reset();
  context_.former.reset();
  stops_ = {};
  const auto* hooks = context_.plants.hooks;
  context_.model = hooks ? hooks->model_for_orders(s) : s.shared_model();
  known_ = &context_.model->action_order();
}

void readiness::begin(const cluster::state& s) {
  know(s);
  nodes_.clear();
  unprobed_.clear();
  changed_.clear();
  stays_ = {};
  distant_waiters_.clear();
  waiting_.clear();
  for (auto& [key, found] : s.all<cluster::member_key>()) nodes_[key.node] = seen_of(s, found.value);
  for (auto& [key, found] : s.all<cluster::inventory_key>()) unprobed_[key.node] = found.value.pending;
  all_of(s);
}

void readiness::all_of(const cluster::state& s) {
  for (auto& name : known_->names()) dirty_.insert(name);
  for (auto& [key, found] : s.all<cluster::holder_key>()) dirty_.insert(key.resource); // also what is not configured
}

readiness::seen readiness::seen_of(const cluster::state& s, const cluster::member& m) {
  return {m.here.index(), m.session, m.acts_from > s.now() ? m.acts_from : stamp{}, !m.host.launch_error.empty()};
}

// A member's record also counts its reports, which concern nobody here.
void readiness::note_one(const cluster::state& s, const cluster::row_change<cluster::member_key>& row) {
  auto now = row.now ? seen_of(s, row.now->value) : seen{};
  auto& before = nodes_[row.key.node];
  if (before == now) return;
  before = now;
  all_of(s);
}

void readiness::note_one(const cluster::state&, const cluster::row_change<cluster::inventory_key>& row) {
  auto now = row.now ? row.now->value.pending : std::vector<resource_name>{};
  auto& before = unprobed_[row.key.node];
  std::vector<resource_name> differ;
  std::set_symmetric_difference(before.begin(), before.end(), now.begin(), now.end(), std::back_inserter(differ));
  changed_.insert(differ.begin(), differ.end());
  before = std::move(now);
}

void readiness::note_leases(const cluster::state& s) {
  for (const auto& [name, waits] : waiting_)
    if (cluster::is_address(s, name)) changed_.insert(name);
}

template <class Key, class... Keys>
static constexpr bool is_any = (std::is_same_v<Key, Keys> || ...);

void readiness::note(const cluster::state& s, const cluster::delta& changed) {
  using namespace cluster;
  for (auto& one : changed.changes)
    std::visit(
        [&]<class Key>([[maybe_unused]] const row_change<Key>& row) {
          if constexpr (is_any<Key, configuration_key>) {
            all_of(s); // also what is configured no more
            know(s);
          }
          if constexpr (is_any<Key, configuration_key, directive_key, attempt_key, storage_key>) all_of(s);
          if constexpr (is_any<Key, member_key, inventory_key>) note_one(s, row);
          if constexpr (is_any<Key, holder_key, assignment_key, failure_key, sync_set_key>)
            changed_.insert(row.key.resource);
          if constexpr (is_any<Key, address_lease_key>) note_leases(s);
          if constexpr (is_any<Key, notices_key, untold_key, replica_scores_key>) again(row.key.resource);
        },
        one);
  // A gate that opens by time changes no record.
  for (auto& [name, node] : nodes_)
    if (node.gate != stamp{} && node.gate <= s.now()) {
      node.gate = stamp{};
      all_of(s);
    }
}

namespace {

log_index newest_of(const cluster::state& s, const resource_name& r) {
  log_index newest;
  for_each_holder_of(
      s, r, [&](const holder_key& key, const cluster::holder&) { newest = std::max(newest, s.version_of(key)); });
  return newest;
}

// The lease has freed the address, and no fencing has.
bool is_released_by(const cluster::state& s, const wait& w) {
  return cluster::has_expired_lease(s, w.other) && cluster::is_address(s, w.at.resource) &&
         !std::holds_alternative<cluster::down>(cluster::member_of(s, w.other)->here);
}

// What it has waited for until now is a cause of what is due.
void add_what_freed_it(const cluster::state& s, advice& now, const std::vector<wait>& before) {
  for (auto& one : now.steps)
    for (auto& w : before) {
      if (w.at != one.at && w.why != hold::lease_expired) continue; // that one moves the address to another node
      log_index cause;
      // A member's record is that of its proof of death, or of its last report: of the act that was waited for.
      bool told =
          w.why == hold::unclean || w.why == hold::not_joined || w.why == hold::active_elsewhere || w.why == hold::turn;
      if (told) cause = s.version_of(cluster::member_key{w.other});
      if (w.why == hold::act_open) cause = s.version_of(cluster::member_key{w.at.node});
      if (w.why == hold::predecessor) cause = newest_of(s, w.resource);
      if (w.why == hold::lease_expired || (told && is_released_by(s, w)))
        cause = s.version_of(cluster::address_lease_key{w.other});
      bool known = std::find(one.causes.begin(), one.causes.end(), cause) != one.causes.end();
      if (cause != log_index{} && !known && one.causes.size() < command::max_causes) one.causes.push_back(cause);
    }
}

} // namespace

// ordering::concerned() leads from a dependent only to its direct predecessors in the active configuration.
void readiness::note_distant_waits(const advice& given) {
  const auto& direct = known_->successors(given.resource);
  for (const auto& w : given.waits) {
    bool for_dependent = w.why == hold::ordered_stop || (w.why == hold::not_probed && !w.resource.empty());
    if (for_dependent && std::ranges::find(direct, w.resource, &edge::other) == direct.end())
      distant_waiters_[w.resource].insert(given.resource);
    const auto& targets = known_->colocated_with(given.resource);
    if (w.why == hold::predecessor && std::ranges::count(targets, w.resource, &edge::other) > 0)
      distant_waiters_[w.resource].insert(given.resource);
  }
}

std::set<resource_name> readiness::take_distant_waiters() {
  std::set<resource_name> out;
  for (const auto& name : dirty_)
    if (auto waiters = distant_waiters_.extract(name)) out.merge(waiters.mapped());
  std::erase_if(out, [this](const resource_name& name) { return dirty_.contains(name); });
  return out;
}

std::vector<advice> readiness::take(const cluster::state& s) {
  std::vector<advice> out;
  note_replacements(s);
  if (!context_.former) context_.former = former_orders_of(s, *context_.replaced);
  // These wait for something to which no order leads.
  auto aside = [](const wait& w) {
    return w.why == hold::no_room || w.why == hold::serial || w.why == hold::guest_in_use;
  };
  if (!changed_.empty())
    for (auto& [name, waits] : waiting_)
      if (std::ranges::any_of(waits, aside)) dirty_.insert(name);
  if (!changed_.empty() || !dirty_.empty()) changed_.merge(std::exchange(hopeful_, {}));
  std::function<bool(const resource_name&)> has_instances;
  if (skips_unaffected_) has_instances = [&s](const resource_name& r) { return cluster::is_held(s, r); };
  for (auto& name : known_->concerned(std::exchange(changed_, {}), has_instances)) dirty_.insert(name);
  for (auto& name : known_->concerned(take_distant_waiters(), has_instances)) dirty_.insert(name);
  examined_ += dirty_.size();
  situation sees(s, context_);
  if (skips_unaffected_) {
    for (auto& name : dirty_) {
      stays_.forget(name);
      stops_.forget(name);
    }
    sees.swap_answers(stays_, stops_);
  }
  for (auto& name : std::exchange(dirty_, {})) {
    auto one = advise(sees, name);
    if (auto before = waiting_.find(name); before != waiting_.end()) add_what_freed_it(s, one, before->second);
    note_pauses(one);
    note_distant_waits(one);
    if (one.waits_for_what_comes) hopeful_.insert(name);
    if (one.waits.empty())
      waiting_.erase(name);
    else
      waiting_[name] = one.waits;
    out.push_back(std::move(one));
  }
  if (skips_unaffected_) sees.swap_answers(stays_, stops_);
  if (!s.model().has_priorities()) return out;
  std::vector<std::pair<std::int32_t, std::size_t>> ranked; // each name is looked up only once
  for (std::size_t i = 0; i < out.size(); ++i) ranked.emplace_back(-s.model().priority_of(out[i].resource), i);
  std::ranges::sort(ranked);
  std::vector<advice> sorted;
  sorted.reserve(out.size());
  for (const auto& [rank, i] : ranked) sorted.push_back(std::move(out[i]));
  return sorted;
}

} // namespace troupe::supervisor
