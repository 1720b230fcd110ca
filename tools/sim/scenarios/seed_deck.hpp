// Stratified sampling: a seed takes its cluster size and some of its draws from a fixed deck, so that any 40
// consecutive seeds have every draw at a size where it matters. The cluster, the timing and all further draws stay
// random.
#pragma once

#include <cstdint>
#include <string_view>
#include <vector>

namespace troupe::sim {

struct seed_card {
  std::size_t machines;
  std::vector<std::string_view> opening; // these have the healthy cluster to themselves, before all other faults
  std::vector<std::string_view> others{};
};

[[nodiscard]] const seed_card& card_of_seed(std::uint64_t seed);
// The seed's own card if it has this size, or else another of this size. That one may be blank.
[[nodiscard]] seed_card card_of_seed(std::uint64_t seed, std::size_t machines);

} // namespace troupe::sim
