// Commands that each update one record: a node's storage access, a ticket, a fork, or the progress of an alert.
#pragma once

#include "messages/types/ids.hpp"

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace troupe::command {

// A node requests permission to call `on` of its storage fence devices, and then reports the result.
enum class storage_step : std::uint8_t { request, granted, failed };
struct storage_report {
  node_name node{};
  session_id session{};
  storage_step step{};
  std::string devices{}; // config::storage_fingerprint()
  std::string note{};    // the cause of a failure
  bool operator==(const storage_report&) const = default;
};

enum class ticket_state : std::uint8_t { revoked, standby, granted };
constexpr std::string_view name_of(ticket_state state) {
  return state == ticket_state::granted ? "granted" : state == ticket_state::standby ? "standby" : "revoked";
}
struct ticket_set {
  std::string name{};
  ticket_state state{};
  bool operator==(const ticket_set&) const = default;
};

// The node's log had forked from the cluster's log, and the node has set it aside.
struct fork_report {
  node_name node{};
  std::optional<journal_id> journal{}; // unset: the operator has deleted the copy
  bool operator==(const fork_report&) const = default;
};

struct event_position {
  log_index at{};
  std::uint64_t part = 0;
  auto operator<=>(const event_position&) const = default;
};

inline constexpr std::size_t max_sent_exceptions = 64; // of each list below
// What a recipient has received although an earlier event is still waiting.
struct sent_events {
  event_position up_to{};
  std::vector<event_position> unsent{}; // exceptions: their calls have failed
  std::vector<event_position> held{};   // exceptions: they are folded repeats
  bool operator==(const sent_events&) const = default;
};

// Recipients that are ahead of the slowest one have their own positions, so that a new leader does not repeat events.
struct alert_position {
  log_index all{};                           // every recipient has received all events up to this command
  bool waits = false;                        // delivery of the next event has failed
  std::map<std::string, log_index> ahead{};  // by a digest of the recipient
  std::map<std::string, sent_events> sent{}; // likewise
  bool operator==(const alert_position&) const = default;
};
struct alert_progress {
  std::string alert{};
  std::optional<alert_position> position{}; // unset: the alert was removed
  bool operator==(const alert_progress&) const = default;
};

} // namespace troupe::command
