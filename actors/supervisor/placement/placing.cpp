#include "actors/supervisor/placement/placing.hpp"

#include "actors/cluster/addresses/address_leases.hpp"
#include "actors/cluster/addresses/failback_delay.hpp"
#include "actors/cluster/attributes/attributes.hpp"
#include "actors/cluster/attributes/conditions.hpp"
#include "actors/cluster/attributes/decisive_attributes.hpp"
#include "actors/cluster/fencing/device_reach.hpp"
#include "actors/cluster/requests/evacuation.hpp"
#include "actors/cluster/guests.hpp"
#include "actors/cluster/attributes/health.hpp"
#include "actors/cluster/holdings.hpp"
#include "actors/cluster/fencing/power_cycle.hpp"
#include "actors/cluster/fencing/storage_access.hpp"
#include "actors/supervisor/placement/first_results.hpp"
#include "messages/config/companions.hpp"
#include "messages/types/assert.hpp"

#include <algorithm>

namespace troupe::supervisor {

namespace {

bool looked_for_everywhere(const cluster::state& s, const resource_name& r) {
  for (auto& [key, m] : s.all<cluster::member_key>()) {
    bool expected = std::holds_alternative<cluster::joined>(m.value.here);
    if (expected && cluster::not_inventoried(s, r, key.node)) return false;
  }
  return !waits_for_new_node(s, r);
}

bool is_assigned_to(const cluster::state& s, const resource_name& r, const node_name& node) {
  auto* a = s.find(cluster::assignment_key{r});
  return a && std::ranges::count(a->value.places, node, &command::placement::node) > 0;
}

bool may_change_role_by_hand(const cluster::state& s, const cluster::holder_key& at) {
  auto* configured = cluster::standing_of(s, at.resource);
  return configured && configured->may.promoted_max > 0 &&
         cluster::left_alone(s, at.resource, at.node, cluster::group_of(s, at.resource));
}

bool waits_for_formation(const cluster::state& s) {
  if (!s.all<cluster::assignment_key>().empty()) return false;
  auto& members = s.all<cluster::member_key>();
  return std::any_of(members.begin(), members.end(), [&](auto& row) { // a guest comes when its machine has a place
    // A node that is not awaited is never declared lost, so nothing would end the wait for it.
    if (!is_awaited(s, row.first.node)) return false;
    return row.second.value.configured && std::holds_alternative<cluster::never_seen>(row.second.value.here) &&
           !cluster::is_guest(s, row.first.node);
  });
}

} // namespace

bool too_early_to_place(const cluster::state& s, const resource_name& r) {
  return waits_for_formation(s) || !looked_for_everywhere(s, r);
}

placing::seen placing::seen_of(const cluster::state& s, const node_name& node, const cluster::member& m) {
  return {m.here.index(), m.session, m.acts_from > s.now() ? m.acts_from : stamp{},
          cluster::rests_until(s, node).has_value(), !m.host.launch_error.empty()};
}

void placing::know(const cluster::state& s) {
  auto& c = s.config().value;
  followed_.clear();
  for (auto& f : s.model().followers())
    for (auto& need : f.needs) followed_.insert(c.resources[need.resource].name);
  addresses_.clear();
  for (auto& r : c.resources)
    if (config::is_address(r)) addresses_.insert(r.name);
  machines_.clear();
  for (auto& n : c.nodes)
    if (!n.runs_in.empty()) machines_.insert(n.runs_in);
  spoken_of_ = cluster::attributes_in_constraints(s);
  turns_at_ = cluster::locations_change_at(s);
}

void placing::begin(const cluster::state& s) {
  adoption_ = {};
  know(s);
  drains_at_ = cluster::next_power_cycle_retry(s);
  pause_ends_at_ = cluster::next_pause_end(s);
  level_ = s.constitution().level;
  nodes_.clear();
  for (auto& [key, m] : s.all<cluster::member_key>()) nodes_[key.node] = seen_of(s, key.node, m.value);
  expired_leases_.clear();
  for (auto& [key, lease] : s.all<cluster::address_lease_key>())
    if (lease.value.expired) expired_leases_.insert(key.node);
  promotions_wait_.clear();
  for (auto& [name, standing] : s.config().resources) (void)promotion_waited(s, name);
  dirty(s.index());
}

bool placing::promotion_waited(const cluster::state& s, const resource_name& r) {
  if (!cluster::first_promotion_waits(s, r)) return promotions_wait_.erase(r) > 0;
  promotions_wait_.insert(r);
  return false;
}

void placing::dirty(log_index cause, bool at_once) {
  dirty_ = true;
  urgent_ = urgent_ || at_once;
  if (!causes_.empty() && causes_.back() == cause) return;
  causes_.push_back(cause);
  if (causes_.size() > command::max_causes) causes_.erase(causes_.begin());
}

void placing::note(const cluster::state& s, const cluster::delta& changed) {
  for (auto& one : changed.changes) {
    if (auto* m = std::get_if<cluster::row_change<cluster::member_key>>(&one)) {
      auto now = m->now ? seen_of(s, m->key.node, m->now->value) : seen{};
      if (std::exchange(nodes_[m->key.node], now) != now) dirty(m->now ? m->now->version : changed.at);
    } else if (auto* f = std::get_if<cluster::row_change<cluster::failure_key>>(&one)) {
      dirty(f->now ? f->now->version : changed.at);
    } else if (auto* h = std::get_if<cluster::row_change<cluster::holder_key>>(&one)) {
      if (running_ && h->now && h->now->value.found) found_late_.insert(h->key.resource);
      // Where something is matters if it is nowhere assigned, or left alone; that it cannot be stopped, to its node;
      // and whether a clone's instance is up, to who is where it runs.
      bool condemns = h->now && std::holds_alternative<cluster::stop_failed>(h->now->value.now);
      bool at_once = condemns || (h->now && promotion_waited(s, h->key.resource)) ||
                     s.find(cluster::sync_set_key{h->key.resource}) ||
                     nodes_[h->key.node].cannot_launch || machines_.contains(h->key.resource);
      if (at_once || (!h->now && !plain_.contains(h->key)) || followed_.contains(h->key.resource) ||
          !s.find(cluster::assignment_key{h->key.resource}) || may_change_role_by_hand(s, h->key))
        dirty(h->now ? h->now->version : changed.at, at_once);
    } else if (auto* to = std::get_if<cluster::row_change<cluster::assignment_key>>(&one)) {
      (void)promotion_waited(s, to->key.resource); // one that takes the promotion away makes the next one a first
      // Somebody else's, which what is under way has not seen; or one that says whether a guest is to be emptied.
      if (running_ || machines_.contains(to->key.resource)) dirty(changed.at);
    } else if (cluster::concerns_device_reach(one)) { // it postpones a drain
      dirty(changed.at);
    } else if (auto* a = std::get_if<cluster::row_change<cluster::attribute_key>>(&one)) {
      // Of the attributes promotion scores matter to a place, and what locations speak of.
      if (cluster::promoted_by(s, a->key.name) || spoken_of_.contains(a->key.name) ||
          (s.config().value.health && a->key.name.starts_with(cluster::health_prefix)))
        dirty(a->now ? a->now->version : changed.at);
    } else if (auto* lease = std::get_if<cluster::row_change<cluster::address_lease_key>>(&one)) {
      auto& at = lease->key.node;
      if (cluster::has_expired_lease(s, at) ? expired_leases_.insert(at).second : expired_leases_.erase(at) > 0)
        dirty(lease->now ? lease->now->version : changed.at);
    } else if (auto* results = std::get_if<cluster::row_change<cluster::tracking_key>>(&one)) {
      if (running_) found_late_.insert(addresses_.begin(), addresses_.end());
      if (!addresses_.empty()) dirty(results->now ? results->now->version : changed.at);
    } else if (auto* set = std::get_if<cluster::row_change<cluster::sync_set_key>>(&one)) {
      dirty(set->now ? set->now->version : changed.at);
    } else if (auto* scores = std::get_if<cluster::row_change<cluster::replica_scores_key>>(&one)) {
      dirty(scores->now ? scores->now->version : changed.at);
    } else if (auto* storage = std::get_if<cluster::row_change<cluster::storage_key>>(&one)) {
      dirty(storage->now ? storage->now->version : changed.at);
    } else if (auto* evacuation = std::get_if<cluster::row_change<cluster::evacuation_key>>(&one)) {
      dirty(evacuation->now ? evacuation->now->version : changed.at);
    } else if (auto* ticket = std::get_if<cluster::row_change<cluster::ticket_key>>(&one)) {
      dirty(ticket->now ? ticket->now->version : changed.at);
    } else if (std::holds_alternative<cluster::row_change<cluster::calendars_key>>(one)) {
      if (turns_at_) turns_at_ = s.now(); // people's clocks show something else
    } else if (std::holds_alternative<cluster::row_change<cluster::configuration_key>>(one)) {
      know(s);
      dirty(changed.at);
    } else if (auto* probes = std::get_if<cluster::row_change<cluster::inventory_key>>(&one)) {
      dirty(changed.at, !probes->now); // the last probe of a node ends the burst
    } else if (std::holds_alternative<cluster::row_change<cluster::directive_key>>(one) ||
               std::holds_alternative<cluster::row_change<cluster::attempt_key>>(one) ||
               std::holds_alternative<cluster::row_change<cluster::plug_key>>(one)) {
      dirty(changed.at);
    }
  }
  if (drains_at_ && *drains_at_ <= s.now()) dirty(changed.at);
  drains_at_ = cluster::next_power_cycle_retry(s);
  if (std::exchange(level_, s.constitution().level) != s.constitution().level) dirty(changed.at);
  if (pause_ends_at_ && *pause_ends_at_ <= s.now()) dirty(changed.at);
  pause_ends_at_ = cluster::next_pause_end(s);
  if (turns_at_ && *turns_at_ <= s.now()) {
    turns_at_ = cluster::locations_change_at(s);
    dirty(changed.at);
  }
  for (auto& [name, node] : nodes_) {
    bool rests = cluster::rests_until(s, name).has_value(); // also that ends by time, or by an operator
    if (std::exchange(node.rests, rests) != rests) dirty(changed.at);
    if (node.gate != stamp{} && node.gate <= s.now()) {
      node.gate = stamp{};
      if (cluster::acting_session(s, name))
        cluster::for_each_holder_on(s, name, [&](const auto&, const auto&) { gate_opened_ = true; });
      dirty(s.version_of(cluster::member_key{name}));
    }
  }
}

bool placing::wanted(const cluster::state& s) const {
  return dirty_ && !running_ && !waits_for_formation(s);
}

std::vector<log_index> placing::started() {
  TROUPE_ASSERT(!running_, "one placement at a time");
  running_ = true;
  found_late_.clear();
  plain_.clear();
  dirty_ = urgent_ = gate_opened_ = false;
  return std::exchange(causes_, {});
}

void placing::ended() {
  running_ = false;
}

// note() itself tests for the other instances that place() reads: those of machines, followed clones and new resources.
void placing::skip_plain_stops(const cluster::state& s) {
  for (auto& [key, h] : s.all<cluster::holder_key>()) {
    auto* m = cluster::member_of(s, key.node);
    if (!m || m->boot != key.boot || cluster::needs_death(h.value)) return plain_.clear(); // fencing depends on others
    auto* configured = cluster::standing_of(s, key.resource);
    auto* up = std::get_if<cluster::running>(&h.value.now);
    if (!configured || configured->may.promoted_max > 0 || !up || !up->healthy) continue;
    if (!std::holds_alternative<cluster::joined>(m->here) || cluster::awaits_evacuation(s, key.node)) continue;
    auto storage = cluster::access_of(s, key.node).is;
    if (storage == cluster::access::out || storage == cluster::access::failed) continue;
    if (cluster::left_alone(s, key.resource, key.node, cluster::group_of(s, key.resource))) continue;
    if (addresses_.contains(key.resource) &&
        (cluster::has_expired_lease(s, key.node) || is_assigned_to(s, key.resource, key.node)))
      continue;
    plain_.insert(key);
  }
}

std::vector<command::assignment> placing::changes(const cluster::state& s, std::vector<command::assignment> answer,
                                                  scheduler::outlook how) const {
  std::erase_if(answer, [&](const command::assignment& a) {
    if (!cluster::standing_of(s, a.resource) || !cluster::is_news(s, a)) return true;
    bool first = s.find(cluster::assignment_key{a.resource}) == nullptr;
    return first && !looked_for_everywhere(s, a.resource);
  });
  if (!answer.empty()) {
    auto unknown = found_late_;
    if (!addresses_.empty() && how == scheduler::outlook::as_it_is) unknown.merge(awaiting_first_results(s));
    std::vector<resource_name> names;
    for (auto& a : answer) names.push_back(a.resource);
    auto waiting = adoption_.awaiting(s, names, unknown);
    std::erase_if(answer, [&](const command::assignment& a) { return waiting.contains(a.resource); });
  }
  // Whether a guest stays is known when its machine has its new place, and all is placed again. Until then nothing is
  // sent there, but for what frees capacity that others were given.
  std::set<node_name> unsure;
  for (auto& a : answer)
    if (auto* guest = machines_.contains(a.resource) ? config::guest_in(s.config().value, a.resource) : nullptr)
      unsure.insert(*guest);
  std::erase_if(answer, [&](const command::assignment& a) {
    return std::ranges::any_of(a.places, [&](auto& p) { return unsure.contains(p.node); }) &&
           cluster::definition_of(s, a.resource, {})->uses.empty();
  });
  return answer;
}

} // namespace troupe::supervisor
