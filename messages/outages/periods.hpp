// Sets of moments, for sums of downtime that count no moment twice.
#pragma once

#include "messages/types/time.hpp"

#include <algorithm>
#include <vector>

namespace troupe::outages {

using span = stamp::duration;

struct period {
  stamp from{}, to{}; // `to` is not included
  auto operator<=>(const period&) const = default;
};
using periods = std::vector<period>; // sorted; none is empty, and none touches another

// Accepts any list.
[[nodiscard]] inline periods merged(periods any) {
  std::ranges::sort(any);
  periods out;
  for (const auto& each : any) {
    if (each.to <= each.from) continue;
    if (out.empty() || out.back().to < each.from)
      out.push_back(each);
    else
      out.back().to = std::max(out.back().to, each.to);
  }
  return out;
}

[[nodiscard]] inline periods united(periods a, const periods& b) {
  a.append_range(b);
  return merged(std::move(a));
}

[[nodiscard]] inline periods without(const periods& all, const periods& removed) {
  periods out;
  for (auto rest : all) {
    for (const auto& each : removed) {
      if (each.to <= rest.from || rest.to <= each.from) continue;
      out.push_back({rest.from, each.from});
      rest.from = each.to;
    }
    out.push_back(rest);
  }
  return merged(std::move(out));
}

[[nodiscard]] inline periods common(const periods& a, const periods& b) {
  return without(a, without(a, b));
}

[[nodiscard]] inline span length_of(const periods& all) {
  span sum{};
  for (const auto& each : all) sum += each.to - each.from;
  return sum;
}

// The time in which a resource may have been down, and the time in which it certainly was.
struct downtime {
  periods possible{}, certain{};
  bool operator==(const downtime&) const = default;
};

} // namespace troupe::outages
