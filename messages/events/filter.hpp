// Selects history entries by subject and date.
#pragma once

#include "messages/events/event.hpp"

#include <optional>

namespace troupe::console {

struct event_filter {
  std::vector<std::string> subjects{}; // nodes, resources, groups, fence devices or tickets; empty: all
  std::optional<stamp> since{};
  std::optional<stamp> until{};
  log_index before{};           // only older entries, for the next page; 0: no limit
  bool without_routine = false; // omits notifications, and probes that found nothing
  bool operator==(const event_filter&) const = default;
};

// The entry without its parts about other subjects, or nothing if it does not match. `what` is not updated.
std::optional<event> filtered(const event& e, const event_filter& filter);

} // namespace troupe::console
