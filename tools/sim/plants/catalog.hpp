// Bugs that can be planted in the product, to see that an observer finds them: a check that has never failed is not
// yet a check. This catalog is the only place that has their names.
#pragma once

#include "tools/sim/plants/plant_set.hpp"
#include "tools/sim/scenarios/scenario.hpp"

#include <span>
#include <string_view>

namespace troupe::sim {

struct plant_row {
  plant id;
  std::string_view name;
  std::string_view invariant; // whose observer finds it
  std::string_view does;      // the bug, in words
  // Where it shows soon: what takes several elections in a row is found in one of hundreds of plans that are of
  // everything. Both are what `--plant` asks for, unless the command line says otherwise.
  std::size_t machines = 5; // 0: it needs no help, and runs with default seeds
  std::optional<theme> of{};
  std::string_view also{}; // a draw without which it has no effect
};

std::span<const plant_row> plants();
const plant_row* plant_named(std::string_view name); // nullptr: there is none

} // namespace troupe::sim
