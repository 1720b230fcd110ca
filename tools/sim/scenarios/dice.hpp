// Short forms for drawing from a random source.
#pragma once

#include "messages/types/random.hpp"
#include "messages/types/time.hpp"

#include <iterator>

namespace troupe::sim {

inline bool one_in(random_source& random, std::uint64_t n) {
  return random.below(n) == 0;
}

// In whole milliseconds, both ends included.
inline duration time_between(random_source& random, duration least, duration most) {
  constexpr std::chrono::milliseconds unit{1};
  return least + unit * static_cast<std::int64_t>(random.below(static_cast<std::uint64_t>((most - least) / unit) + 1));
}

template <class Range>
auto& pick(random_source& random, Range& from) {
  return *std::next(std::begin(from), static_cast<std::ptrdiff_t>(random.below(std::size(from))));
}

} // namespace troupe::sim
