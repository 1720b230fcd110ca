#include "tools/sim/known_failures.hpp"

#include "tools/sim/judges/user/demand.hpp"
#include "tools/sim/world.hpp"

namespace troupe::sim {

namespace known_detail {

using namespace std::chrono_literals;
using enum symptom;

bool wrong_plug(const failure_context& c) {
  return c.seen.what == runs_twice && c.world.health().had<faults::wrong_plug>({}, [&](const auto& plug) {
    return c.world.find(c.seen.resource, plug.target.front()) != nullptr;
  });
}

const auto all = std::to_array<known_failure>({
    {"wrong-plug", "a plug that reads off for a live node is accepted as a proof", wrong_plug, true},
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
