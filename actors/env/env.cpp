#include "actors/env/env.hpp"

#include "actors/env/plant_hooks.hpp"

#include <array>

namespace troupe::env {

std::uint64_t entropy::number() {
  std::array<std::byte, 8> raw{};
  fill(raw);
  return get_le<std::uint64_t>(raw, 0);
}

bool environment::planted(plant which) const {
  return plants != nullptr && plants->has(which);
}

} // namespace troupe::env
