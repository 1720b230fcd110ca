#include "tools/sim/known_failures.hpp"

#include "tools/sim/judges/user/delays.hpp"
#include "tools/sim/world.hpp"

namespace troupe::sim {

namespace known_detail {

using namespace std::chrono_literals;
using enum symptom;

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
