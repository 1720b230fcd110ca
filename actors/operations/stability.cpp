#include "actors/operations/stability.hpp"

#include "actors/cluster/holdings.hpp"
#include "actors/cluster/instance_state.hpp"
#include "actors/cluster/reports/record_text.hpp"
#include "actors/operations/cost.hpp"
#include "actors/supervisor/survival/successor.hpp"
#include "messages/causes/kinds.hpp"
#include "messages/config/node_kinds.hpp"

#include <algorithm>

namespace troupe::operations {

namespace stability_detail {

using cluster::holder_key;

// For a node that does not answer, or a monitor whose failures are tolerated.
constexpr duration longest_wait = std::chrono::minutes{10};

bool is_checkable(const cluster::state& s, const holder_key& key, const cluster::holder& h) {
  return state_of(s, key, h) == cluster::instance_state::serving && cluster::acting_session(s, key.node) &&
         !cluster::left_alone(s, key.resource, key.node, cluster::group_of(s, key.resource));
}

// Of a monitor or a health check. The rules of the drain cover failed starts and promotions.
const cluster::failures* crash_during_step(const context& c, const holder_key& key) {
  const auto* found = c.state.find(cluster::failure_key{key.resource, key.node});
  const bool is_new = found != nullptr && found->value.operation == cluster::failed_operation::monitor &&
                      found->value.last > c.operation.step_began;
  return is_new ? &found->value : nullptr;
}

// The cost of the drain omits such a resource if ending the drain would not bring it back either.
std::optional<cause> failed_start_during_step(const context& c, const resource_name& resource) {
  if (cluster::may_be_active(c.state, resource).active > 0) return std::nullopt;
  for (const auto& n : c.state.config().value.nodes) {
    const auto* found = c.state.find(cluster::failure_key{resource, n.name});
    if (found == nullptr || found->value.failed_starts == 0 || found->value.last <= c.operation.step_began) continue;
    return cause{.kind = name_of(cause_kind::start_failed),
                 .node = n.name,
                 .resource = resource,
                 .nodes = {n.name},
                 .detail = cluster::failure_detail(found->value)};
  }
  return std::nullopt;
}

// The instance that stands for the resource: the one that has been unchanged for longest, and has not crashed.
std::optional<holder_key> best_instance(const context& c, const node_name& except, const awaited_resource& of) {
  const auto unresponsive = unresponsive_nodes(c.seen);
  std::optional<holder_key> best;
  const auto rank = [&](const holder_key& key) {
    return std::pair(crash_during_step(c, key) != nullptr, c.state.version_of(key));
  };
  cluster::for_each_holder_of(c.state, of.resource, [&](const holder_key& key, const cluster::holder& h) {
    if (key.node == except || unresponsive.contains(key.node) || !is_checkable(c.state, key, h)) return;
    if ((!of.promoted || h.role == config::role::promoted) && (!best || rank(key) < rank(*best))) best = key;
  });
  return best;
}

// Only one other node is in service, so the resources there can only return to this one.
std::vector<awaited_resource> with_last_fallback(const cluster::state& s, const node_name& node) {
  const auto& c = s.config().value;
  std::vector<node_name> others;
  for (const auto& n : c.nodes)
    if (n.name != node && !n.witness && cluster::acting_session(s, n.name) &&
        s.find(cluster::directive_key{command::directive_kind::standby, n.name.text}) == nullptr)
      others.push_back(n.name);
  if (others.size() != 1 || config::is_witness(c, node)) return {};
  const auto never = config::never_on(c, node);
  std::vector<awaited_resource> out;
  cluster::for_each_holder_on(s, others.front(), [&](const holder_key& key, const cluster::holder&) {
    if (!never.contains(key.resource) &&
        !cannot_start(supervisor::judge_successor(s, key.resource, node, config::role::started)))
      out.push_back({key.resource});
  });
  return out;
}

} // namespace stability_detail

decision held_up(hindrance by) {
  if (by.is_final) return ending_with({ending::failed, std::move(by.why), true});
  auto out = waiting(std::move(by.why));
  out.checks = std::move(by.checks);
  return out;
}

std::optional<hindrance> instability_of(const context& c, std::vector<cluster::holder_key> instances) {
  if (c.seen.assumes_stability) return std::nullopt;
  std::ranges::stable_sort(instances, std::greater{}, [&](const auto& key) { return c.state.version_of(key); });
  if (instances.size() > max_checks) instances.resize(max_checks);
  std::optional<hindrance> out;
  for (const auto& key : instances) {
    const check_request question{key.node, key.resource, console::check_task::stability};
    const auto found = c.seen.checks.find(question);
    const bool has_result = found != c.seen.checks.end() && found->second.answered && !found->second.lines.empty();
    const auto result = has_result ? found->second.lines.front().result : console::check_result::unchecked;
    if (result == console::check_result::passed) continue;
    cause why{name_of(cause_kind::unstable), key.node, key.resource};
    if (result == console::check_result::failed) {
      why.detail = found->second.lines.front().detail;
      return hindrance{std::move(why), true};
    }
    why.kind = name_of(cause_kind::stabilizing);
    why.count = static_cast<std::uint32_t>(console::stability_time.count());
    if (!out) out = hindrance{why, waited_for(c, why.kind) >= stability_detail::longest_wait};
    out->checks.push_back(question);
  }
  return out;
}

std::vector<cluster::holder_key> managed_instances_on(const cluster::state& s, const node_name& node) {
  std::vector<cluster::holder_key> out;
  cluster::for_each_holder_on(s, node, [&](const cluster::holder_key& key, const cluster::holder& h) {
    if (stability_detail::is_checkable(s, key, h)) out.push_back(key);
  });
  return out;
}

std::optional<hindrance> unstable_successor(const context& c, const node_name& node,
                                            const std::vector<awaited_resource>& awaited) {
  using namespace stability_detail;
  auto needed = with_last_fallback(c.state, node);
  needed.insert(needed.end(), awaited.begin(), awaited.end());
  std::set<holder_key> instances;
  for (const auto& each : needed) {
    const auto key = best_instance(c, node, each);
    if (auto failed = key ? std::nullopt : failed_start_during_step(c, each.resource)) return hindrance{*failed, true};
    if (!key) continue; // it has been stopped or is in maintenance; the drain waits for all others
    if (const auto* crash = crash_during_step(c, *key))
      return hindrance{{.kind = name_of(cause_kind::unstable),
                        .node = key->node,
                        .resource = key->resource,
                        .detail = cluster::failure_detail(*crash)},
                       true};
    instances.insert(*key);
  }
  return instability_of(c, {instances.begin(), instances.end()});
}

} // namespace troupe::operations
