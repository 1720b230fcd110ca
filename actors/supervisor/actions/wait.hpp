// What an instance waits for that is not where it belongs, as programs and as people are told.
#pragma once

#include "messages/command/command.hpp"
#include "messages/console/wait_reason.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace troupe::supervisor {

using hold = console::wait_reason;
struct wait {
  command::cell at;
  hold why{};
  resource_name resource;       // predecessor, ordered_stop, kept_apart; not_probed, if it is another one
  node_name other;              // not_probed, active_elsewhere, turn; unclean, gated, not_joined: the node
  std::optional<stamp> until{}; // gated, once the attempt is closed
  bool for_unmanaged = false;   // ordered_stop: the cluster does not stop that resource
  bool for_blocked = false;     // predecessor: it is the blocked target of a colocation
  bool operator==(const wait&) const = default;
};
std::string text_of(const wait& w); // "db on n2 waits: it may be active on n1"

} // namespace troupe::supervisor
