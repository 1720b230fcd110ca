#include "actors/supervisor/placement/stop_reasons.hpp"

#include "actors/cluster/addresses/address_reach.hpp"
#include "actors/cluster/attributes/decisive_attributes.hpp"
#include "actors/cluster/fencing/fence_tests.hpp"
#include "actors/cluster/holdings.hpp"
#include "actors/cluster/operations/records.hpp"
#include "actors/cluster/outages/onset.hpp"
#include "actors/cluster/outages/serving.hpp"
#include "actors/cluster/requests/restarts.hpp"
#include "messages/config/model.hpp"

namespace troupe::supervisor {

namespace stop_reasons {

using cluster::directive_key;
using cluster::outage_rules::short_error;
using command::directive_kind;
using outages::cause;
using outages::cause_kind;
using resource_set = std::set<resource_name>;

cause requested(cause_kind kind, const node_name& node, const std::string& subject,
                const cluster::entry<cluster::directive>& by) {
  return {kind, node, resource_name{subject}, {}, by.value.owner, by.version};
}

cause failure_of(const cluster::state& s, const resource_name& resource, const node_name& node) {
  const auto* found = s.find(cluster::failure_key{resource, node});
  return {cause_kind::resource_failed, node, resource, found != nullptr ? short_error(found->value.note) : ""};
}

cause configuration_change(const cluster::state& s) {
  const auto version = s.version_of(cluster::configuration_key{});
  const auto* kept = s.find(cluster::kept_version_key{version});
  return {cause_kind::configuration, {}, {}, {}, kept != nullptr ? kept->value.user : "", version};
}

// The newest failure that `test` accepts.
template <class Test>
std::optional<cause> newest_failure(const cluster::state& s, Test test) {
  const cluster::failure_key* newest = nullptr;
  for (const auto& [key, found] : s.all<cluster::failure_key>())
    if (test(key, found) && (newest == nullptr || found.version > s.version_of(*newest))) newest = &key;
  return newest != nullptr ? std::optional(failure_of(s, newest->resource, newest->node)) : std::nullopt;
}

std::optional<cause> drain_of(const cluster::state& s, const node_name& node) {
  if (const auto* all = s.find(directive_key{directive_kind::shutdown, ""}))
    return requested(cause_kind::cluster_shutdown, {}, {}, *all);
  if (cluster::is_drained_for_test(s, node))
    return requested(cause_kind::standby, node, {}, *cluster::fencing_ordered(s, node));
  const auto* standby = s.find(directive_key{directive_kind::standby, node.text});
  if (standby == nullptr) return std::nullopt;
  if (standby->value.origin.kind == command::origin_kind::failure_policy)
    return newest_failure(s, [&](const auto& key, const auto&) { return key.node == node; });
  const auto* operation = cluster::find_operation(s, standby->value.origin.operation);
  const bool leaves = standby->value.origin.kind == command::origin_kind::node_shutdown ||
                      (operation != nullptr && std::holds_alternative<operations::leave>(operation->what));
  return requested(leaves ? cause_kind::node_shutdown : cause_kind::standby, node, {}, *standby);
}

std::optional<cause> operation_on(const cluster::state& s, const resource_set& resources, const node_name& node) {
  for (const auto* open : cluster::open_operations(s)) {
    const auto* restart = std::get_if<operations::restart>(&open->what);
    const auto* switchover = std::get_if<operations::switchover>(&open->what);
    if ((restart == nullptr && switchover == nullptr) || !open->admitted) continue;
    const auto& subject = restart != nullptr ? restart->subject : switchover->subject;
    if (std::ranges::any_of(s.model().members(subject), [&](const auto& r) { return resources.contains(r); }))
      return cause{restart != nullptr ? cause_kind::restart : cause_kind::switchover,
                   node,
                   resource_name{subject},
                   {},
                   open->owner,
                   open->id};
  }
  return std::nullopt;
}

// What speaks against one node for some resources, among the records that have changed after the entry `since`.
class grounds {
public:
  grounds(const cluster::state& s, const resource_set& resources, const node_name& node, log_index since)
    : s_(s)
    , resources_(resources)
    , node_(node)
    , since_(since) {}

  [[nodiscard]] std::optional<cause> fault() const {
    return newest_failure(s_,
                          [&](const auto& key, const auto& found) {
                            return found.version > since_ && found.value.unrecovered &&
                                   resources_.contains(key.resource);
                          })
        .or_else([&] { return lost_node(); })
        .or_else([&] { return failed_condition(); });
  }

  [[nodiscard]] std::optional<cause> request() const {
    for (const auto& [key, found] : s_.all<directive_key>()) {
      const bool is_against = key.kind == directive_kind::move  ? found.value.to != node_
                              : key.kind == directive_kind::ban ? key.node == node_
                                                                : false;
      if (is_against && found.version > since_ && found.value.origin.kind != command::origin_kind::operation &&
          std::ranges::any_of(s_.model().members(key.subject), [&](const auto& r) { return resources_.contains(r); }))
        return requested(cause_kind::move, node_, key.subject, found);
    }
    return operation_on(s_, resources_, node_);
  }

private:
  [[nodiscard]] std::optional<cause> lost_node() const {
    for (const auto& [key, m] : s_.all<cluster::member_key>()) {
      if (m.version <= since_ || !cluster::is_lost_or_dead(m.value)) continue;
      const auto was_there = [&](const resource_name& r) {
        const auto* before = s_.find(cluster::assignment_key{r});
        return before != nullptr && std::ranges::contains(before->value.places, key.node, &command::placement::node);
      };
      if (std::ranges::any_of(resources_, was_there)) return cause{cause_kind::node_lost, key.node};
    }
    return std::nullopt;
  }

  // Other nodes report that this one is cut off, so the age of its own record says nothing.
  [[nodiscard]] std::optional<cause> failed_condition() const {
    for (const auto& r : resources_) {
      const auto* configured = cluster::configured_definition(s_, r);
      if (configured == nullptr || !config::is_address(*configured)) continue;
      for (const auto& c : cluster::conditions_of(*configured)) {
        const auto* found = c.applies_to(node_) ? cluster::result_of(s_, node_, c.id) : nullptr;
        if (found != nullptr && address::has_failed(found->is) && s_.version_of(cluster::tracking_key{node_}) > since_)
          return cause{cause_kind::address_unfit, node_, r, short_error(found->cause)};
        if (c.link && cluster::reach_of(s_, c.id, node_).is == cluster::reach::cut_off)
          return cause{cause_kind::address_unfit, node_, r, "it does not answer on the network of the address"};
      }
    }
    return std::nullopt;
  }

  const cluster::state& s_;
  const resource_set& resources_;
  const node_name& node_;
  log_index since_;
};

// By an agent's attribute, such as that of `ping` or a promotion score.
std::optional<cause> unfitness_of(const cluster::state& s, const node_name& node, log_index since) {
  if (const auto& error = cluster::member_of(s, node)->host.launch_error; !error.empty())
    return cause{cause_kind::node_unfit, node, {}, short_error(error)};
  const cluster::decisive_attributes decisive(s);
  const auto& all = s.all<cluster::attribute_key>();
  for (auto at = all.lower_bound({node}); at != all.end() && at->first.node == node; ++at)
    if (at->second.version > since && at->second.origin.why != reason::operator_request &&
        decisive.contains(at->first.name))
      return cause{cause_kind::node_unfit, node, {}, short_error("the attribute " + at->first.name + " has changed")};
  return std::nullopt;
}

// First what has just changed for the resource and its relatives, a fault before a request. Then what has stood against
// the node for longer, because a move can wait for its target. Any other failure may have taken the node's capacity.
cause reason_to_leave(const cluster::state& s, const cluster::outage_rules::relatives& related, const node_name& node,
                      log_index placed_at, log_index assigned_at) {
  const grounds fresh(s, related.all, node, placed_at), older(s, related.all, node, assigned_at),
      standing(s, related.dependencies, node, {});
  const auto any_failure = [&](const auto&, const auto& found) {
    return found.version > placed_at && found.value.unrecovered;
  };
  return fresh.fault()
      .or_else([&] { return fresh.request(); })
      .or_else([&] {
        const bool is_new = s.version_of(cluster::configuration_key{}) > placed_at;
        return is_new ? std::optional(configuration_change(s)) : unfitness_of(s, node, placed_at);
      })
      .or_else([&] { return older.request(); })
      .or_else([&] { return standing.fault(); })
      .or_else([&] { return newest_failure(s, any_failure); })
      .value_or(cause{.kind = cause_kind::placement, .request = s.index()});
}

bool keeps(const std::vector<command::placement>& places, const node_name& node, config::role role) {
  const auto found = std::ranges::find(places, node, &command::placement::node);
  return found != places.end() && (role != config::role::promoted || found->role == role);
}

// Why this instance of the resource, or of one that it needs, goes down.
std::optional<cause> own_reason(const cluster::state& s, const cluster::holder_key& key, const cluster::holder& h) {
  if (const auto* m = cluster::member_of(s, key.node); m != nullptr && !cluster::is_trusted(*m))
    return cause{cause_kind::node_lost, key.node};
  if (cluster::outage_rules::has_failed(h)) return failure_of(s, key.resource, key.node);
  const auto* assigned = s.find(cluster::assignment_key{key.resource});
  if (assigned != nullptr && !keeps(assigned->value.places, key.node, h.role)) {
    // A clone can leave several nodes at once, and its assignment has the reason of only one.
    const auto& why = assigned->value.why;
    const bool is_of_other_node = why && why->node != key.node && drain_of(s, why->node) == why;
    return is_of_other_node ? drain_of(s, key.node).or_else([&] { return why; }) : why;
  }
  if (const auto due = cluster::restart_due(s, key.resource, key.node))
    return operation_on(s, {key.resource}, key.node)
        .value_or(cause{cause_kind::restart, key.node, key.resource, {}, {}, *due});
  const auto* configured = cluster::standing_of(s, key.resource);
  if (configured != nullptr && configured->defined_at == h.definition) return std::nullopt;
  return configuration_change(s);
}

} // namespace stop_reasons

void explain_moves(const cluster::state& s, std::vector<command::assignment>& items, log_index placed_at) {
  using namespace stop_reasons;
  struct explained {
    cluster::outage_rules::relatives related;
    node_name node;
    cause why;
  };
  std::optional<explained> last; // the members of a long group need one search
  for (auto& item : items) {
    const auto* before = s.find(cluster::assignment_key{item.resource});
    node_name node;
    cluster::for_each_holder_of(s, item.resource, [&](const cluster::holder_key& key, const cluster::holder& h) {
      if (cluster::acting_session(s, key.node) && !keeps(item.places, key.node, h.role)) node = key.node;
    });
    if (node.empty()) continue;
    // It was to leave already, and only its target changes.
    if (before != nullptr && before->value.why &&
        !std::ranges::contains(before->value.places, node, &command::placement::node))
      item.why = before->value.why;
    if (!item.why) item.why = drain_of(s, node);
    if (item.why) continue;
    if (!last || last->node != node || !last->related.all.contains(item.resource)) {
      auto related = cluster::outage_rules::relatives_of(s, item.resource);
      auto why = reason_to_leave(s, related, node, placed_at, before != nullptr ? before->version : log_index{});
      last = {std::move(related), node, std::move(why)};
    }
    item.why = last->why;
  }
}

std::optional<outages::cause> reason_of_stop(const cluster::state& s, const command::cell& at) {
  using namespace stop_reasons;
  const auto* m = cluster::member_of(s, at.node);
  const cluster::holder_key own{at.resource, at.ordinal, at.node, m != nullptr ? m->boot : log_index{}};
  const auto* held = s.find(own);
  if (held == nullptr || cluster::standing_of(s, at.resource) == nullptr) return std::nullopt;
  auto out = own_reason(s, own, held->value);
  if (out) return out;
  for (const auto& needed : cluster::outage_rules::relatives_of(s, at.resource).dependencies) {
    const bool has_local = cluster::holder_on(s, needed, at.node) != nullptr;
    cluster::for_each_holder_of(s, needed, [&](const cluster::holder_key& key, const cluster::holder& h) {
      const bool matters = !has_local || key.node == at.node || h.role == config::role::promoted;
      auto found = matters ? own_reason(s, key, h) : std::nullopt;
      if (found && (!out || (outages::is_planned(out->kind) && !outages::is_planned(found->kind))))
        out = std::move(found);
    });
  }
  return out;
}

} // namespace troupe::supervisor
