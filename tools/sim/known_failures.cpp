#include "tools/sim/known_failures.hpp"

#include <algorithm>
#include <vector>

namespace troupe::sim {

std::span<const known_failure> known_failures() {
  static const std::vector<known_failure> all{};
  return all;
}

const known_failure* match_known_failure(const failure_context& context) {
  const auto all = known_failures();
  const auto found = std::ranges::find_if(all, [&](const auto& known) { return known.matches(context); });
  return found == all.end() ? nullptr : &*found;
}

} // namespace troupe::sim
