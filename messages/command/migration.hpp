// Live migration has no command of its own: a stop that relies on there being nothing of its resource on another node
// hands it over to that one (level 8). The kernel, plans and the history all read an act by this.
#pragma once

#include "messages/command/command.hpp"

#include <algorithm>
#include <optional>

namespace troupe::command {

// None: it is no migration.
inline std::optional<node_name> destination_of(const act& a) {
  auto there = std::ranges::find_if(a.ifs, [&](const relies_on& r) {
    return r.kind == relies_on::what::cell && r.resource == a.at.resource && r.node != a.at.node &&
           r.version == log_index{};
  });
  bool moves = a.action == config::action::stop && there != a.ifs.end();
  return moves ? std::optional(there->node) : std::nullopt;
}

} // namespace troupe::command
