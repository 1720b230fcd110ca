// Reads the history for commands: more entries than one answer holds, the outages, and the incidents of a wait.
#pragma once

#include "tools/client/ask.hpp"
#include "tools/troupe/daemon_link.hpp"

#include <nlohmann/json.hpp>

namespace troupe::cli {

inline constexpr std::size_t all_entries = SIZE_MAX; // the size of the history's files limits them

struct history_query {
  console::event_filter filter{};
  std::size_t last = all_entries; // the newest matches
  log_index after{};              // only newer entries
  bool only_requests = false;     // of users, including refused ones
};

struct history_pages {
  std::vector<console::event> events{};  // oldest first
  std::optional<stamp> missing_before{}; // older matches may exist
};

std::expected<history_pages, no_answer> read_history(const talk_options& o, history_query query);

// troupe history --outages
struct outage_selection {
  std::vector<std::string> subjects; // resources and nodes; empty: all
  std::optional<stamp> since, until;
  std::size_t last = 0;
  bool with_steps = false;
};

int show_outages(const talk_options& o, const outage_selection& wanted);

// troupe history --availability. `unknown_names` are not configured, and are refused unless they have a line.
int show_availability(const talk_options& o, const console::event_filter& filter,
                      const std::vector<std::string>& unknown_names);

// Failed actions and fencing that happen while a command waits. The cluster may reach the result despite them.
struct incident {
  std::string kind; // docs/reference/json.md#waitincidents
  node_name node;
  resource_name resource; // empty: the node was fenced
  std::string text;
};

// Both are only additions to a result, so they return nothing if the daemon does not answer at once.
std::optional<log_index> end_of_history(talk_options o);
// The first incident of each kind, node and resource, oldest first.
std::vector<incident> incidents_after(talk_options o, log_index entry);

nlohmann::ordered_json incidents_json(const std::vector<incident>& incidents);

} // namespace troupe::cli
