// What became of an act, for the log of its node: "db started on n1 (took 0.35s)". Pure.
#pragma once

#include "actors/env/env.hpp"
#include "messages/command/command.hpp"

#include <optional>
#include <string>

namespace troupe::resource {

struct told_act {
  env::log_level level{};
  std::string text;
};
// `action`: unset if nobody knows any more what it was. `took`: from its begin to its end.
told_act text_of(const command::act_done& d, std::optional<config::action> action, const node_name& node,
                 duration took);

} // namespace troupe::resource
