#pragma once

#include <cstddef>

namespace troupe::resource {

// Operations that may use the processors at once. trouped allows twice the number of processors if that is more.
inline constexpr std::size_t least_operations = 8;

} // namespace troupe::resource
