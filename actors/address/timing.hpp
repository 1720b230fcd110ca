// The times of the lease protocol, as fractions of the lease's length.
#pragma once

#include "messages/types/time.hpp"

#include <algorithm>
#include <optional>

namespace troupe::address {

constexpr duration renewal_interval(duration length) {
  return length / 10;
}
constexpr duration resend_interval(duration length) {
  return length / 40;
}
// A grant after this would leave too little of the timer.
constexpr duration round_limit(duration length) {
  return length / 2;
}
// How long a voter honours a grant. It allows for clock rates that differ by 5%, and for one tick of Linux at HZ=100.
constexpr duration grant_time(duration length) {
  return length + length / 20 + std::chrono::milliseconds{10};
}

inline void keep_earlier(std::optional<instant>& earliest, std::optional<instant> other) {
  if (other) earliest = earliest ? std::min(*earliest, *other) : *other;
}

} // namespace troupe::address
