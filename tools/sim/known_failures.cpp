#include "tools/sim/known_failures.hpp"

#include "tools/sim/judges/user/delays.hpp"
#include "tools/sim/world.hpp"

namespace troupe::sim {

namespace known_detail {

using namespace std::chrono_literals;
using enum symptom;

using call_kind = situation::call_kind;

bool is_delay(const failure_context& c) {
  static const std::set late{stays_down,   request_not_done, old_parameters,
                             late_monitor, broken_promise,   request_costs_service};
  return late.contains(c.seen.what) && c.world.log().resource(c.seen.resource) != nullptr;
}

// An instance of the resource, or of one that it waits for.
template <class Test>
bool waits_for_instance(const failure_context& c, Test test) {
  return std::ranges::any_of(c.world.log().all<cluster::holder_key>(), [&](const auto& h) {
    return c.world.relations(c.seen.resource).waits_for.contains(h.first.resource.text) &&
           test(h.first, h.second.value);
  });
}

// The resources that occupy a slot of the node with such calls.
resource_names callers(const failure_context& c, const node_name& node, std::set<call_kind> kinds) {
  resource_names found;
  for (const auto* call : c.world.calls(c.world.now() - 1s))
    if (call->node == node && kinds.contains(call->kind)) found.insert(call->subject);
  return found;
}

// A node owes the resource an action or a probe, has no slot for it, and some of its slots hold calls of this kind.
bool waits_for_slot(const failure_context& c, call_kind kind) {
  using enum situation::call_kind;
  auto is_full = [&](const node_name& node) {
    return !callers(c, node, {kind}).empty() &&
           callers(c, node, {action, probe, monitor, check}).size() >= c.limits.operations;
  };
  return is_delay(c) && (waits_for_instance(c, [&](const auto& key, const auto&) { return is_full(key.node); }) ||
                         std::ranges::any_of(c.world.log().all<cluster::inventory_key>(),
                                             [&](const auto& i) { return is_full(i.first.node); }));
}

bool checks_fill_slots(const failure_context& c) {
  return waits_for_slot(c, call_kind::check);
}

bool actions_fill_slots(const failure_context& c) {
  return waits_for_slot(c, call_kind::action);
}

bool monitors_fill_slots(const failure_context& c) {
  auto cannot_probe = [&](const auto& owed) {
    return callers(c, owed.first.node, {call_kind::monitor, call_kind::probe}).size() >= c.limits.operations * 3 / 4;
  };
  if (is_delay(c) && std::ranges::any_of(c.world.log().all<cluster::inventory_key>(), cannot_probe)) return true;
  return (is_delay(c) || c.seen.what == false_ok) && waits_for_instance(c, [&](const auto& key, const auto&) {
           return callers(c, key.node, {call_kind::monitor}).size() >= c.limits.operations / 2;
         });
}

bool check_blocks_stop(const failure_context& c) {
  return is_delay(c) && waits_for_instance(c, [&](const auto& key, const auto& h) {
           return h.open && callers(c, key.node, {call_kind::check}).contains(key.resource.text);
         });
}

bool was_probed_since(const failure_context& c) {
  return std::ranges::any_of(c.world.calls(c.seen.since), [&](const auto* call) {
    return call->kind == call_kind::probe && call->node == c.seen.node && call->subject == c.seen.resource;
  });
}

bool probe_skips_check(const failure_context& c) {
  return c.seen.what == early_dependent && was_probed_since(c);
}

bool failed_stop_stays(const failure_context& c) {
  return is_delay(c) && waits_for_instance(c, [&](const auto& key, const auto& h) {
           const auto& quorum = c.world.quorum();
           auto is_same_failure = [&](const auto& f) {
             return f.first.resource == key.resource && (f.second.value.died_with_it || f.first.node != key.node);
           };
           return std::holds_alternative<cluster::stop_failed>(h.now) && quorum.contains(key.node) &&
                  (!can_be_power_cycled(c.world, key.node) ||
                   std::ranges::any_of(c.world.log().all<cluster::failure_key>(), is_same_failure));
         });
}

bool shutdown_without_quorum(const failure_context& c) {
  return c.seen.what == unclean_shutdown && (!c.world.quorum().exists() || c.world.quorum().is_half());
}

bool shutdown_waits_for_old_boot(const failure_context& c) {
  const auto& log = c.world.log();
  return c.seen.what == unclean_shutdown && c.seen.resource.empty() &&
         std::ranges::any_of(log.all<cluster::holder_key>(), [&](const auto& h) {
           return log.directive(command::directive_kind::standby, h.first.node.text) != nullptr &&
                  h.first.boot < log.find(cluster::member_key{h.first.node})->boot;
         });
}

bool rejoin_escapes_shutdown(const failure_context& c) {
  const auto& log = c.world.log();
  const auto& directives = log.all<cluster::directive_key>();
  const auto shutdown = directives.find({command::directive_kind::shutdown});
  return c.seen.what == unclean_shutdown && c.seen.node.empty() && shutdown != directives.end() &&
         std::ranges::any_of(log.all<cluster::member_key>(), [&](const auto& m) {
           return m.second.value.session.value > shutdown->second.version.value;
         });
}

bool host_fault_fences(const failure_context& c) {
  return c.seen.what == needless_fencing &&
         c.world.health().had<faults::launch_fails>(c.seen.since,
                                                    [&](const auto& f) { return includes(f.on, c.seen.node); });
}

bool wrong_plug(const failure_context& c) {
  auto is_affected = [&](const config::node& n) {
    return (c.seen.resource.empty()
                ? n.name == c.seen.node
                : c.world.find(c.seen.resource, n.name) != nullptr && c.world.log().is<cluster::down>(n.name)) &&
           c.world.health().had<faults::wrong_plug>({},
                                                    [&](const auto& plug) { return includes(plug.target, n.name); });
  };
  return c.seen.what == runs_twice && std::ranges::any_of(c.world.config().nodes, is_affected);
}

bool on_not_retried(const failure_context& c) {
  auto has_no_way = [&](const config::node& from) {
    return !c.world.health().can_fence(from.name, c.seen.node, c.seen.since - 30s);
  };
  return c.seen.what == left_powered_off && (c.world.health().had<faults::fence_on_fails>(c.seen.since - 1s) ||
                                             std::ranges::any_of(c.world.config().nodes, has_no_way));
}

bool ok_while_unmanaged(const failure_context& c) {
  return c.seen.what == false_ok && is_left_alone(c.world, c.seen.resource) &&
         std::ranges::none_of(c.world.log().all<cluster::holder_key>(), [&](const auto& h) {
           return h.first.resource.text == c.seen.resource && c.world.find(c.seen.resource, h.first.node) == nullptr;
         });
}

bool ok_beyond_row_limit(const failure_context& c) {
  return (c.seen.what == false_ok || c.seen.what == old_parameters) && c.invariant == "I16" &&
         std::max(c.world.config().resources.size(), c.world.log().all<cluster::holder_key>().size()) >
             c.limits.status_rows;
}

bool probe_ends_block(const failure_context& c) {
  return c.seen.what == block_ended && was_probed_since(c);
}

bool removal_stops_last_copy(const failure_context& c) {
  return c.seen.what == request_costs_service && !c.seen.node.empty() &&
         std::ranges::any_of(services_of(c.world.config()), [&](const service& s) {
           return c.world.relations(c.seen.resource).tied.contains(s.resource) && hosts_for(c.world, s).empty();
         });
}

// Another voter counts as online although its disk or its network has a fault.
bool has_impaired_voter(const failure_context& c) {
  const auto& health = c.world.health();
  const auto& voters = c.world.log().voters();
  return std::ranges::any_of(voters, [&](const voter& v) {
    auto reaches = [&](const voter& other) { return health.link_ok(v.node, other.node, c.seen.since); };
    auto is_here = [&](const auto& fault) { return fault.node == v.node; };
    return v.node != c.seen.node && c.world.log().is<cluster::joined>(v.node) &&
           (health.had<faults::disk_slow>(c.seen.since, is_here) ||
            health.had<faults::disk_hangs>(c.seen.since, is_here) || !std::ranges::all_of(voters, reaches));
  });
}

bool admission_counts_impaired_voter(const failure_context& c) {
  return c.seen.what == request_costs_quorum && has_impaired_voter(c);
}

const auto all = std::to_array<known_failure>({
    {"monitors-fill-slots", "hung monitors keep the monitors and probes of other resources from running",
     monitors_fill_slots},
    {"checks-fill-slots", "starts that wait for a health check keep other actions from running", checks_fill_slots},
    {"actions-fill-slots", "slow actions keep the recovery of other resources waiting", actions_fill_slots},
    {"check-blocks-stop", "a start that waits for its health check does not give way to a stop", check_blocks_stop},
    {"probe-skips-check", "after a rejoin, a resource counts as ready without its health check", probe_skips_check},
    {"failed-stop-stays", "a failed stop is not retried while fencing is withheld", failed_stop_stays},
    {"shutdown-without-quorum", "without quorum, a daemon exits before its resources have stopped",
     shutdown_without_quorum},
    {"shutdown-waits-for-old-boot", "a shutdown waits five minutes for an instance that needs a power proof",
     shutdown_waits_for_old_boot, true},
    {"rejoin-escapes-shutdown", "a node that joins during shutdown --all stays, and the others wait for it",
     rejoin_escapes_shutdown},
    {"host-fault-fences", "a node is fenced because it could not launch agents for some seconds", host_fault_fences},
    {"wrong-plug", "a plug that reads off for a live node is accepted as a proof", wrong_plug, true},
    {"on-not-retried", "a power-on that has failed is not retried", on_not_retried},
    {"ok-while-unmanaged", "status says ok while a resource is down in maintenance or unmanaged", ok_while_unmanaged},
    {"ok-beyond-row-limit", "status says ok because the rows with problems were cut off", ok_beyond_row_limit},
    {"probe-ends-block", "a probe ends on-fail = block", probe_ends_block},
    {"admission-ignores-voter", "leave and node remove count on a voter whose disk or network does not work",
     admission_counts_impaired_voter},
    {"removal-stops-last-copy", "node remove stops a resource that can run nowhere else", removal_stops_last_copy},
});

} // namespace known_detail

std::span<const known_failure> known_failures() {
  return known_detail::all;
}

const known_failure* match_known_failure(const failure_context& context) {
  const auto found = std::ranges::find_if(known_detail::all, [&](const auto& known) { return known.matches(context); });
  return found == known_detail::all.end() ? nullptr : &*found;
}

} // namespace troupe::sim
