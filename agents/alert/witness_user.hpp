// The system user of one instance of troupe-witness@.service.
#pragma once

#include <string_view>

namespace troupe::agents::alert {

inline constexpr std::string_view witness_user_prefix = "troupe-w-";

} // namespace troupe::agents::alert
