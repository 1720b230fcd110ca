// What a report says about an agent's call besides its exit code: for alerts, and as the cause of a failure.
#pragma once

#include "agents/processes.hpp"
#include "messages/command/command.hpp"

namespace troupe::resource {

// The output is kept only if the call has `failed`.
command::call_details details_of(const agents::outcome& how, duration elapsed, bool failed);

// Null for an item that does not come from a call.
inline const command::call_details* details_in(const command::report_item& item) {
  if (auto* done = std::get_if<command::act_done>(&item)) return &done->call;
  if (auto* monitor = std::get_if<command::monitored>(&item)) return &monitor->call;
  if (auto* reload = std::get_if<command::reloaded>(&item)) return &reload->call;
  if (auto* check = std::get_if<command::checked>(&item)) return &check->call;
  auto* probe = std::get_if<command::probed>(&item);
  return probe != nullptr ? &probe->call : nullptr;
}

} // namespace troupe::resource
