// Translates a configuration into the mandatory rules (repair/rules.hpp). Resources and nodes keep their positions.
#pragma once

#include "actors/scheduler/native/situation.hpp"
#include "actors/scheduler/repair/rules.hpp"

#include <string>

namespace troupe::scheduler {

[[nodiscard]] repair::rule_set hard_rules(const cluster::state& s, const situation& now);

// Its `then` cannot run without its `first`.
[[nodiscard]] bool binds_placement(const config::order& o);

// The most instances of a resource, and the most primaries.
[[nodiscard]] std::size_t max_instances_of(const situation& now, std::size_t resource);
[[nodiscard]] std::size_t max_primaries_of(const situation& now, std::size_t resource);

// For people: "colocation of web with db".
[[nodiscard]] std::string text_of(const repair::source& from, const config::cluster& c);

[[nodiscard]] inline repair::role_set role_set_of(config::role role) {
  return role == config::role::promoted ? repair::promoted : repair::unpromoted;
}

} // namespace troupe::scheduler
