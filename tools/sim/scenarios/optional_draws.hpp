// The draws that only some runs have, and how often a seed selects each. Every draw has its own random stream, so a new
// one leaves the other choices of a seed unchanged.
#pragma once

#include "tools/sim/scenarios/scenario.hpp"

#include <string_view>
#include <vector>

namespace troupe::sim {

[[nodiscard]] std::vector<std::string_view> optional_draw_names();
[[nodiscard]] bool has_script(const draws& drawn); // a fixed cluster or schedule, to which nothing can be added

[[nodiscard]] std::size_t machines_of_seed(std::uint64_t seed);
// The draws of a default run: those requested, and those that the seed selects. A theme leaves no room for incidents.
[[nodiscard]] draws draws_of_seed(std::uint64_t seed, std::size_t machines, const draws& requested,
                                  bool with_incidents);

// Thins the basic plan, with a weight for the seed and one for each kind. A storm finds races, but most judges of
// availability need calm between two faults.
void weigh_faults(scenario& s, std::uint64_t seed);

// Applies each draw to the plan. The plan stays sorted by time and ends with heal.
void add_optional_draws(scenario& s, std::uint64_t seed, const draws& drawn);

// A run may begin with an opening, in which one or two incidents meet a healthy cluster and operators change nothing.
// Most judges of availability need that. Its draws are also listed as "first:NAME". Returns its length, or 0.
[[nodiscard]] duration opening_of(const scenario& s, const draws& drawn);

class stage;
struct aimed_draw {
  std::string_view name;
  void (*begin)(stage&);
  duration from, until;
};
[[nodiscard]] std::vector<aimed_draw> aimed_draws_of(const scenario& s, const draws& drawn);

} // namespace troupe::sim
