// The history entries that every node also writes to its log: node failures, expired leases and fencing. Pure.
#pragma once

#include "actors/env/env.hpp"
#include "messages/events/text.hpp"

#include <optional>

namespace troupe::history {

inline std::optional<env::log_level> log_level_of(const console::event& e) {
  if (e.refused != refusal::none) return std::nullopt;
  switch (e.data.kind) {
  case console::event_kind::plug_distrusted:
  case console::event_kind::fence_failed: return env::log_level::error;
  case console::event_kind::node_suspected:
  case console::event_kind::node_lost:
  case console::event_kind::address_lease_expired:
  case console::event_kind::fence_call_failed:
  case console::event_kind::fence_started:
  case console::event_kind::fenced: return env::log_level::warning;
  default: return std::nullopt;
  }
}

// A node that catches up learns of entries late. They must not read as if they happened now.
inline std::string log_text_of(const console::event& e, stamp now) {
  constexpr std::chrono::seconds late{2};
  auto age = std::chrono::floor<std::chrono::seconds>(span(e.at, now));
  return (age < late ? "" : std::to_string(age.count()) + " s ago: ") + text_of(e);
}

} // namespace troupe::history
