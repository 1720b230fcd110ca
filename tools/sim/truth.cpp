#include "tools/sim/truth.hpp"

#include "messages/types/assert.hpp"

#include <array>

namespace troupe::sim {

std::string_view name_of(truth_kind kind) {
  static constexpr std::array<std::string_view, 21> names{
      "power on",        "power off", "daemon up",   "daemon down",    "paused",       "resumed",     "service started",
      "service stopped", "promoted",  "demoted",     "started unseen", "check broken", "reloaded",    "fence landed",
      "let in",          "shut out",  "patch began", "patch done",     "announced",    "fault began", "fault ended"};
  return names[static_cast<std::size_t>(kind)];
}

std::string_view name_of(truth_cause cause) {
  using enum truth_cause;
  switch (cause) {
  case other: break;
  case power_off: return "power off";
  case crash: return "died";
  case by_hand: return "by hand";
  case by_itself: return "by itself";
  case system_start: return "as the system starts it";
  case left: return "left";
  case shutdown: return "shut down";
  case watchdog: return "its watchdog";
  case fencing: return "fenced";
  case clock_stops: return "with its clock";
  case gate_closed: return "its gate has closed";
  case address_removed: return "another program has removed it";
  }
  return {};
}

void truth_log::add(truth_event event) {
  TROUPE_ASSERT(events_.size() < max_truth_events, "a node runs in circles: the truth of one run grew without bound");
  events_.push_back(event);
  for (const auto& read : readers_) read(event);
}

} // namespace troupe::sim
