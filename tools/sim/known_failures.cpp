#include "tools/sim/known_failures.hpp"

#include "tools/sim/judges/user/delays.hpp"
#include "tools/sim/world.hpp"

namespace troupe::sim {

namespace known_detail {

using namespace std::chrono_literals;
using enum symptom;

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
    {"wrong-plug", "a plug that reads off for a live node is accepted as a proof", wrong_plug, true},
    {"on-not-retried", "a power-on that has failed is not retried", on_not_retried},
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
