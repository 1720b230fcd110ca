// Who holds a claim on a directive.
#pragma once

#include "messages/config/config.hpp"

#include <cstdint>
#include <string>

namespace troupe::command {

enum class origin_kind : std::uint8_t {
  operator_request,
  site,          // the standby of a whole site
  node_shutdown, // the node itself, while it shuts down
  failure_policy,
  shutdown_lock,
  ticket,
  operation,
  former_group, // the maintenance of the group that a resource was in
};
inline constexpr origin_kind last_origin_kind = origin_kind::former_group;

// Of one directive. Each ticket of a resource and each running operation can have one.
inline constexpr std::size_t max_claims = 65'536;

struct directive_origin {
  origin_kind kind{};
  std::string name{};    // of the site, ticket or group
  log_index operation{}; // its id
  auto operator<=>(const directive_origin&) const = default;
};

} // namespace troupe::command
