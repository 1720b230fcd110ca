// The words for a set of rules that keep a resource down. `why`, `plan`, `rehearse` and `check` all use them.
#pragma once

#include "messages/config/config.hpp"

#include <fmt/format.h>

namespace troupe::console {

// `Conflict` has a resource, a role and the texts of its rules.
template <class Conflict>
std::string conflict_heading(const Conflict& c) {
  return fmt::format("{} cannot {}, because {}:", c.resource.text,
                     c.role == config::role::promoted ? "be promoted" : "run",
                     c.rules.size() == 1 ? "of this rule" : "these rules conflict");
}

template <class Conflict>
std::string conflict_text(const Conflict& c) {
  return fmt::format("{} {}", conflict_heading(c), fmt::join(c.rules, "; "));
}

} // namespace troupe::console
