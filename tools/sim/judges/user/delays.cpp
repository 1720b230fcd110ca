#include "tools/sim/judges/user/delays.hpp"

#include "messages/config/node_kinds.hpp"
#include "tools/sim/judges/addresses/address_rules.hpp"
#include "tools/sim/machines/process_table.hpp"
#include "tools/sim/trace.hpp"

#include <fmt/format.h>

namespace troupe::sim {

namespace delay_detail {

using namespace std::chrono_literals;
using command::directive_kind;
using holder_row = cluster::table<cluster::holder_key>::value_type;

constexpr duration reaction_time = 5s; // for placement and a few rounds of consensus
constexpr duration stall_time = 30s;   // to tell a stalled or half-reachable node from a briefly frozen one

// The nodes on which the resource may be active, as far as the cluster can know.
std::set<node_name> possible_holders(const situation& w, const std::string& resource) {
  std::set<node_name> found;
  for (const auto& [key, h] : w.log().all<cluster::holder_key>())
    if (key.resource.text == resource) found.insert(key.node);
  for (const auto& [key, unprobed] : w.log().all<cluster::inventory_key>())
    if (std::ranges::binary_search(unprobed.value.pending, resource_name{resource})) found.insert(key.node);
  return found;
}

nodes assigned_nodes(const situation& w, const std::string& resource) {
  nodes found;
  if (const auto* assigned = w.log().find(cluster::assignment_key{resource_name{resource}}))
    for (const auto& place : assigned->places) found.push_back(place.node);
  return found;
}

duration doubled(duration first, std::uint32_t times, duration most) {
  return std::min(first * (1 << std::min(times, 10U)), most);
}

// The pause before a restart (docs/guide/troubleshoot.md). It is a step only if the restart will succeed.
bool backs_off(const situation& w, const std::string& resource, const node_name& node) {
  const auto* f = w.log().find(cluster::failure_key{resource_name{resource}, node});
  return f != nullptr && f->in_a_row() >= 2 && w.health().agent_ok(resource, node, w.now()) &&
         w.now() < w.log().time_of(f->last) + doubled(500ms, f->in_a_row() - 2, 30s);
}

// A lost voter is not fenced while its own `off` may still reach a voter that the quorum needs. The wait ends when that
// voter's gate opens (docs/internals/safety-fencing.md).
bool waits_for_own_late_off(const situation& w, const node_name& node) {
  if (!w.log().is<cluster::lost>(node)) return false;
  return std::ranges::any_of(w.log().all<cluster::attempt_key>(), [&](const auto& attempt) {
    const auto& target = attempt.first.target;
    return attempt.second.value.executor == node && w.quorum().depends_on(target) &&
           w.now() < w.fencing_may_land_until(target);
  });
}

// When the node's watchdog must have ended the resource. Unset: no lease covers it.
std::optional<instant> lease_end(const situation& w, const config::resource& r, const node_name& node) {
  const auto* lease = w.log().find(cluster::lease_key{node});
  if (lease == nullptr || !r.accepts.contains(config::proof_kind::watchdog) || !w.log().is<cluster::lost>(node) ||
      w.log().find(cluster::inventory_key{node}) != nullptr)
    return {};
  auto is_newer = [&](const auto& h) { return h.first.node == node && h.second.version > lease->seen; };
  if (std::ranges::any_of(w.log().all<cluster::holder_key>(), is_newer)) return {};
  return w.reset_by_watchdog_at(node);
}

bool believed_healthy(const situation& w, const holder_row& h) {
  const auto* believed = std::get_if<cluster::running>(&h.second.value.now);
  const auto* real = w.find(h.first.resource.text, h.first.node);
  return believed != nullptr && believed->healthy &&
         (real == nullptr || real->broken || real->promoted != (h.second.value.role == config::role::promoted));
}

bool has_unnoticed_failure(const situation& w, const std::string& resource) {
  return w.failed_at(resource) != instant{} &&
         std::ranges::any_of(w.log().all<cluster::holder_key>(), [&](const auto& h) {
           return h.first.resource.text == resource && believed_healthy(w, h);
         });
}

bool warms_up(const situation& w, const config::resource& r) {
  return r.params.contains("warms") && std::ranges::any_of(w.instances(r.name.text), [&](const auto& each) {
           return w.now() < each.second.warms_since + std::chrono::milliseconds{std::stoll(r.params.at("warms"))};
         });
}

// A failing check is retried for the start timeout. A daemon restart and the end of maintenance renew that timeout
// (docs/reference/cluster-toml.md).
bool waits_for_broken_check(const situation& w, const config::resource& r) {
  return std::ranges::any_of(w.log().all<cluster::holder_key>(), [&](const auto& h) {
    const auto* believed = std::get_if<cluster::running>(&h.second.value.now);
    if (h.first.resource != r.name || believed == nullptr || !believed->unready) return false;
    const auto* real = w.find(r.name.text, h.first.node);
    return real != nullptr && real->broken &&
           (w.now() < std::max(real->since, real->maintained_until) + r.start_timeout ||
            !w.health().machine_ok(h.first.node, w.now() - r.start_timeout));
  });
}

// A failed stop is retried with growing pauses, so the end of its cause may go unnoticed for one pause.
bool waits_for_stop_retry(const situation& w, const std::string& resource) {
  return std::ranges::any_of(w.log().all<cluster::holder_key>(), [&](const auto& h) {
    const auto* stop = std::get_if<cluster::stop_failed>(&h.second.value.now);
    if (stop == nullptr || h.first.resource.text != resource || stop->instead != config::consequence::usual)
      return false;
    return !w.health().agent_ok(resource, h.first.node, w.now() - doubled(2s, stop->retries, 1min));
  });
}

// The pause that docs/guide/troubleshoot.md gives after repeated losses of a node during a start.
bool pauses_after_losses(const situation& w, const std::string& resource) {
  const auto threshold = w.log().resource(resource)->failure_threshold;
  std::uint32_t losses = 0, lost_nodes = 0;
  bool is_risky = false;
  instant last{};
  for (const auto& [key, f] : w.log().all<cluster::failure_key>()) {
    if (key.resource.text != resource) continue;
    is_risky = is_risky || (threshold > 0 && f.value.count >= threshold);
    if (f.value.lost_starts == 0) continue;
    losses += f.value.lost_starts;
    ++lost_nodes;
    is_risky = is_risky || !w.log().is<cluster::joined>(key.node);
    last = std::max(last, w.log().time_of(f.value.last));
  }
  if (losses < 2) return false;
  return w.now() < last + doubled(lost_nodes > 1 && is_risky ? 2min : 30s, losses - 2, 30min);
}

// Such resources start one at a time on a node (docs/internals/safety-fencing.md).
bool has_repeated_losses(const situation& w, const std::string& resource) {
  std::uint32_t losses = 0;
  for (const auto& [key, f] : w.log().all<cluster::failure_key>())
    if (key.resource.text == resource) losses += f.value.lost_starts;
  return losses >= 2;
}

// Another resource still runs with the parameters that this one has now, so they may be the same service.
bool waits_for_replaced_instance(const situation& w, const config::resource& r) {
  if (!w.instances(r.name.text).empty()) return false;
  const auto wanted = parameter_text(r.params);
  return std::ranges::any_of(w.config().resources, [&](const config::resource& other) {
    return other.agent == r.agent && other.params != r.params &&
           std::ranges::any_of(w.instances(other.name.text),
                               [&](const auto& each) { return each.second.parameters == wanted; });
  });
}

// A new resource waits for a removed one that it may replace (docs/reference/changes.md), while an action of that one
// runs, its stop awaits a retry, or its node is in maintenance.
bool waits_for_removed_instance(const situation& w, const config::resource& r) {
  if (!w.instances(r.name.text).empty()) return false;
  return std::ranges::any_of(w.log().all<cluster::holder_key>(), [&](const auto& h) {
    const auto& removed = h.first.resource;
    auto is_its_action = [&](const situation::call* c) {
      return c->kind == situation::call_kind::action && c->subject == removed.text && c->node == h.first.node;
    };
    return w.may_be_renamed(removed, r) &&
           (std::ranges::any_of(w.calls(w.now() - 1s), is_its_action) || waits_for_stop_retry(w, removed.text) ||
            w.log().directive(directive_kind::maintenance, h.first.node.text) != nullptr);
  });
}

// The resource has taken over a parameter value, and waits for the instance that still uses it
// (docs/reference/changes.md). That instance cannot stop in maintenance, or while a late `off` may reach its node.
bool waits_for_value_in_use(const situation& w, const config::resource& r) {
  if (!w.instances(r.name.text).empty()) return false;
  for (const auto& other : w.config().resources)
    for (const auto& [node, real] : w.instances(other.name.text)) {
      if (!is_gated(w, node) && !is_left_alone(w, other.name.text, node)) continue;
      for (const auto& parameter : r.params)
        if (std::ranges::count(other.params, parameter) == 0 &&
            (" " + real.parameters + " ").find(" " + parameter_text({parameter}) + " ") != std::string::npos)
          return true;
    }
  // The log may have one on a node that is lost and not fenced, or in maintenance.
  return std::ranges::any_of(w.log().all<cluster::holder_key>(), [&](const auto& h) {
    const auto* former = w.log().find(cluster::definition_key{h.first.resource, h.second.value.definition});
    const auto* present = w.log().resource(h.first.resource.text);
    const auto has_given_up = [&](const auto& parameter) {
      return std::ranges::contains(former->params, parameter) &&
             (present == nullptr || !std::ranges::contains(present->params, parameter));
    };
    const auto& node = h.first.node;
    const bool stays = w.log().template is<cluster::lost>(node) ||
                       (present != nullptr ? is_left_alone(w, present->name.text, node)
                                           : w.log().directive(directive_kind::maintenance, node.text) != nullptr);
    return former != nullptr && h.first.resource != r.name && stays && std::ranges::any_of(r.params, has_given_up);
  });
}

// A new instance of a healthy clone does not wait for a single resource that starts after the clone on another node.
bool is_unrelated_start(const situation& w, const std::string& resource, const situation::call& c) {
  const auto& r = *w.log().resource(resource);
  const auto* there = w.find(resource, c.node);
  const auto is_unsettled = [&](const auto& h) {
    const auto* believed = std::get_if<cluster::running>(&h.second.value.now);
    return h.first.resource == r.name && (believed == nullptr || !believed->healthy);
  };
  const auto is_dependent = [&](const std::string& other) {
    return std::ranges::count(w.relations(other).needs, resource, &dependencies::need::resource) > 0;
  };
  return r.clone && !r.promotable && c.is_start && there != nullptr && w.relations(resource).needs.empty() &&
         is_dependent(c.subject) && !is_clone(w.config(), c.subject) && w.log().all<cluster::directive_key>().empty() &&
         outdated_on(w, r).empty() && std::ranges::none_of(w.log().all<cluster::holder_key>(), is_unsettled);
}

bool waits_by_timer(const situation& w, const std::string& resource) {
  const auto& r = *w.log().resource(resource);
  if (w.now() < w.failed_at(resource) + time_to_notice(r).value_or(0s) && has_unnoticed_failure(w, resource))
    return true;
  const auto holder_waits = [&](const node_name& n) {
    return is_gated(w, n) || waits_for_own_late_off(w, n) || is_at_operation_limit(w, n) || w.is_in_boot_grace(n) ||
           (!w.quorum().can_fence(n) && w.now() < lease_end(w, r, n));
  };
  const auto host_waits = [&](const node_name& n) { return is_gated(w, n) || backs_off(w, resource, n); };
  return warms_up(w, r) || waits_for_broken_check(w, r) || waits_for_stop_retry(w, resource) ||
         waits_for_replaced_instance(w, r) || waits_for_removed_instance(w, r) || waits_for_value_in_use(w, r) ||
         std::ranges::any_of(possible_holders(w, resource), holder_waits) ||
         std::ranges::any_of(assigned_nodes(w, resource), host_waits);
}

bool holds_something_left_alone(const situation& w, const node_name& node) {
  return std::ranges::any_of(w.log().all<cluster::holder_key>(), [&](const auto& h) {
    return h.first.node == node && w.log().resource(h.first.resource.text) != nullptr &&
           is_left_alone(w, h.first.resource.text, node);
  });
}

bool holder_blocks(const situation& w, const holder_row& h) {
  const auto& key = h.first;
  const auto& r = *w.log().resource(key.resource.text);
  if (is_left_alone(w, r.name.text, key.node)) return true;
  if (const auto* stop = std::get_if<cluster::stop_failed>(&h.second.value.now)) {
    if (stop->instead == config::consequence::block) return true;
    if (stop->instead == config::consequence::fence && !can_be_power_cycled(w, key.node)) return true;
  }
  // The node has rebooted, or was confirmed or assumed to be off, and the resource does not accept that proof.
  const auto* member = w.log().find(cluster::member_key{key.node});
  if (member == nullptr || (key.boot == member->boot && member->dead_up_to < key.boot)) return false;
  if (w.config().fencing == config::fencing_policy::off) return !r.accepts.contains(config::proof_kind::assumed);
  if (r.accepts.contains(config::proof_kind::reboot) && r.accepts.contains(config::proof_kind::operator_word))
    return false;
  const auto* node = config::find_node(w.config(), key.node);
  if (node != nullptr && node->is_always_fenced()) return true; // it is power-cycled only on request
  const auto* attempt = w.log().find(cluster::attempt_key{key.node});
  if (attempt != nullptr && attempt->ended == cluster::attempt::end::failed && attempt->boot == member->boot &&
      w.now() < w.log().time_of(attempt->opened_at) + 5min) // the node serves again before the next drain
    return true;
  return !w.quorum().contains(key.node) || !can_be_power_cycled(w, key.node) ||
         !std::ranges::all_of(w.config().devices, &config::fence_device::reboot);
}

// A node that is not lost may keep renewing its lease.
bool is_freed_by_expiry(const situation& w, const std::string& resource, const node_name& node) {
  return lease_can_expire(w, resource, node) && (w.find(resource, node) == nullptr || w.log().is<cluster::lost>(node));
}

bool node_blocks(const situation& w, const std::string& resource, const node_name& node) {
  const bool online = w.log().is<cluster::joined>(node);
  if (online && !w.health().agent_can_stop(resource, node, w.now())) return true;
  if (w.quorum().contains(node) || lease_end(w, *w.log().resource(resource), node)) return false;
  if (is_freed_by_expiry(w, resource, node)) return false;
  return !w.quorum().can_fence(node) || w.is_in_mass_loss(node) || w.log().is<cluster::detached>(node);
}

bool blocks(const situation& w, const std::string& resource) {
  const auto& r = *w.log().resource(resource);
  if (pauses_after_losses(w, resource)) return true;
  if (!time_to_notice(r) && has_unnoticed_failure(w, resource)) return true;
  const auto holds_up = [&](const node_name& n) {
    return is_left_alone(w, resource, n) || !w.health().agent_can_stop(resource, n, w.now());
  };
  if (std::ranges::any_of(assigned_nodes(w, resource), holds_up)) return true;
  // The resources of a guest leave before its machine stops, and its machine starts only when the guest is silent.
  if (const auto* guest = config::guest_in(w.config(), r.name); guest != nullptr && w.log().is<cluster::joined>(*guest))
    return true;
  return std::ranges::any_of(w.log().all<cluster::holder_key>(),
                             [&](const auto& h) { return h.first.resource == r.name && holder_blocks(w, h); }) ||
         std::ranges::any_of(possible_holders(w, resource), [&](const auto& n) { return node_blocks(w, resource, n); });
}

} // namespace delay_detail

bool can_be_power_cycled(const situation& w, const node_name& node) {
  return w.quorum().can_fence(node) && !w.config().devices.empty() && !w.quorum().depends_on(node) &&
         !delay_detail::holds_something_left_alone(w, node);
}

bool is_in_progress(const situation& w, const std::string& resource) {
  using namespace delay_detail;
  using enum situation::call_kind;
  if (w.quorum().may_wait() || w.now() < w.detected_by()) return true;
  const auto& related = w.relations(resource).waits_for;
  // A rebooted node is drained before it is fenced for a resource that accepts only `power`.
  const auto is_of_earlier_boot = [&](const cluster::holder_key& key) {
    const auto* member = w.log().find(cluster::member_key{key.node});
    return member != nullptr && member->boot != key.boot;
  };
  const bool awaits_drain = std::ranges::any_of(w.log().all<cluster::holder_key>(), [&](const auto& h) {
    return related.contains(h.first.resource.text) && is_of_earlier_boot(h.first);
  });
  // Meanwhile, a clone that runs elsewhere lacks its instance on that node.
  const auto lacks_drained_node = [&](const node_name& node) {
    return is_clone(w.config(), resource) && !w.instances(resource).empty() && w.find(resource, node) == nullptr &&
           std::ranges::any_of(w.log().all<cluster::holder_key>(),
                               [&](const auto& h) { return h.first.node == node && is_of_earlier_boot(h.first); });
  };
  // New resources that compete for capacity are placed after the probes of all of them (docs/internals/safety.md).
  const bool is_placed_with_all =
      w.config().placement != config::placement_policy::spread ||
      std::ranges::any_of(w.config().resources, [](const config::resource& r) { return !r.uses.empty(); });
  const auto is_new = [&](const std::string& r) {
    return w.log().find(cluster::assignment_key{resource_name{r}}) == nullptr;
  };
  auto works = [&](const situation::call* c) {
    if (w.now() > c->counts_until) return false;
    if (c->kind == fencing) return !w.quorum().contains(node_name{c->subject}) || is_gated(w, node_name{c->subject});
    // A node that was taken for dead stops all its resources before it probes any (docs/internals/safety.md).
    const auto owes_probe = [&](const auto& r) { return possible_holders(w, r).contains(c->node); };
    if (c->is_self_stop && w.log().is<cluster::joined>(c->node) && std::ranges::any_of(related, owes_probe))
      return true;
    const auto is_next = [&](const auto& r) {
      return has_repeated_losses(w, r) && std::ranges::count(assigned_nodes(w, r), c->node) > 0;
    };
    if (c->is_start && has_repeated_losses(w, c->subject) && std::ranges::any_of(related, is_next)) return true;
    const auto stops_after = [&](const auto& r) { return !w.instances(r).empty() && w.was_ordered(r, c->subject); };
    if (c->kind == action && std::ranges::any_of(related, stops_after)) return true;
    if (c->kind == probe && is_placed_with_all && is_new(resource) && is_new(c->subject)) return true;
    if (c->kind == action && (awaits_drain || lacks_drained_node(c->node))) return true;
    return c->kind != check && related.contains(c->subject) && w.log().is<cluster::joined>(c->node) &&
           !is_unrelated_start(w, resource, *c);
  };
  return std::ranges::any_of(w.calls(w.now() - 1s), works) ||
         std::ranges::any_of(related, [&](const auto& r) { return waits_by_timer(w, r); });
}

bool is_blocked(const situation& w, const std::string& resource) {
  return !w.quorum().exists() || is_left_alone(w, resource) ||
         std::ranges::any_of(w.relations(resource).tied, [&](const auto& r) { return delay_detail::blocks(w, r); });
}

bool waits_for_blocked_stop(const situation& w, const std::string& resource) {
  const auto& c = w.config();
  return std::ranges::any_of(c.orders, [&](const config::order& o) {
    const auto later = members_of(c, o.then);
    auto cannot_stop = [&](const auto& h) {
      const auto& name = h.first.resource.text;
      return std::ranges::count(later, name) != 0 && !is_left_alone(w, name, h.first.node) && is_blocked(w, name);
    };
    return o.symmetrical && w.relations(resource).tied.contains(members_of(c, o.first).front()) &&
           std::ranges::any_of(w.log().all<cluster::holder_key>(), cannot_stop);
  });
}

bool waits_for_blocked_move(const situation& w, const std::string& resource) {
  return std::ranges::any_of(w.relations(resource).needs, [&](const dependencies::need& need) {
    const auto assigned = delay_detail::assigned_nodes(w, need.resource);
    const auto has_to_stop = [&](const auto& instance) { return std::ranges::count(assigned, instance.first) == 0; };
    return std::ranges::any_of(w.instances(need.resource), has_to_stop) && waits_for_blocked_stop(w, need.resource);
  });
}

bool outage_clock::count(const situation& w, duration extra) {
  return count(w, extra, w.quorum().has_grey_node());
}

bool outage_clock::count(const situation& w, duration extra, bool has_slow_node) {
  using namespace delay_detail;
  counted_ += 1s;
  saw_slow_node_ = saw_slow_node_ || has_slow_node;
  const auto limit =
      reaction_time + w.config().tolerate + extra + (saw_slow_node_ ? stall_time + 10 * w.config().tolerate : 0s);
  return counted_ > limit && !std::exchange(expired_, true);
}

std::string outage_clock::text() const {
  return fmt::format("since {}, and for {} without a reason", show_time(since_), show(counted_));
}

} // namespace troupe::sim
