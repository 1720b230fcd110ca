// A daemon up to level 9 only confirms single nodes, so the client takes the steps for a site by the daemon's rules.
#pragma once

#include "actors/console/health/site_steps.hpp"
#include "tools/client/ask.hpp"

namespace troupe::cli {

inline told take_site_step_here(const talk_options& o, const console::fence& asked) {
  const auto status = answer_to<console::node_status>(o, console::ask_status{});
  if (!status) return status.error();
  const auto step = console::next_site_step(*status, asked);
  return step.confirm ? ask(o, *step.confirm) : told{console::answer_without_confirmation(*status, step)};
}

} // namespace troupe::cli
