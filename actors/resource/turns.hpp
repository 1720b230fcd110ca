// What an instance asks the turnstile for.
#pragma once

#include <compare>
#include <cstdint>

namespace troupe::resource {

// In rising order. Awaited: a probe of a resource that is to run, which starts nowhere until all nodes have answered.
enum class urgency : std::uint8_t { monitor, probe, awaited, notice, act };

struct claim {
  urgency how{};
  bool recovery = false; // a resource has failed or may have failed, and its recovery waits for this operation
  auto operator<=>(const claim&) const = default;
};

} // namespace troupe::resource
