// What an operator's command and the daemon say to each other over the control socket: one request, one answer, in
// order. Plain values; console_codec.hpp makes bytes of them.
//
// A frame is its size (4 bytes, least significant first) and that many bytes. Both ends may be of different versions:
// the request names its protocol, and a daemon that does not know it says so instead of guessing.
#pragma once

#include "messages/console/explanation.hpp"
#include "messages/console/node_facts.hpp"
#include "messages/console/plan_answer.hpp"
#include "messages/console/refusal_cause.hpp"
#include "messages/console/requests.hpp"
#include "messages/console/status.hpp"
#include "messages/outages/availability_log.hpp"
#include "messages/types/compiled_once.hpp"

#include <string>
#include <variant>
#include <vector>

namespace troupe::console {

// --- answers ---
struct failed { // there is no answer, or nothing was done; says what to do
  std::string why{};
  refusal_cause cause{};
  bool operator==(const failed&) const = default;
};
struct formed {
  lineage_id lineage{};
  bool operator==(const formed&) const = default;
};

struct attribute_value {
  std::optional<std::string> value{}; // unset: there is none
  bool operator==(const attribute_value&) const = default;
};
struct attribute_list {                         // by node, those of the cluster first; then by lifetime and name
  std::vector<command::attribute_item> items{}; // each has a value
  std::uint64_t left_out = 0;                   // beyond max_rows, or max_listed bytes of names and values
  bool operator==(const attribute_list&) const = default;
};
struct noted {
  bool operator==(const noted&) const = default;
};

struct event_list {
  std::vector<event> events{}; // oldest first
  std::optional<stamp> searched_from{}; // set if older entries may be missing
  bool operator==(const event_list&) const = default;
};

inline constexpr std::chrono::days usual_report_period{30};
inline constexpr std::size_t max_report_days = 150'000; // of all lines; further lines have only their sums

struct outage_list {
  std::vector<outages::account> outages{};        // oldest first
  std::vector<outages::availability> resources{}; // all that are configured
  bool has_quorum = true;
  // Instead of the lists above, for ask_history::of_availability. `as_of` is 0 if the cluster level has no such report.
  std::vector<outages::availability_line> report{};
  stamp as_of{};
  bool operator==(const outage_list&) const = default;
};

// --- config: what is in force ---
struct version_line { // a configuration that was in force, or is
  log_index version{};
  std::optional<stamp> at{};  // when it was applied; unset: by a program that did not note it
  std::string node{}, user{}; // by whom
  std::string note{};         // why, in his words
  bool in_force = false;
  std::vector<change_line> changes{}; // from the one before it; none of the oldest
  bool operator==(const version_line&) const = default;
};
struct config_answer {
  log_index version{};
  config::cluster configuration{};
  std::optional<event> applied{}; // none: this node's history does not have it any more
  bool past = false;              // it is in force no more
  command::restored_state restored{}; // what a rollback to it sets again for removed resources
  std::optional<version_line> origin{}; // of the active one, without note and changes
  bool operator==(const config_answer&) const = default;
};

struct evacuation_list {
  std::vector<command::evacuation> items{}; // by node
  bool operator==(const evacuation_list&) const = default;
};
struct backup_data { // as of one log entry
  log_index version{}; // of the configuration
  config::cluster configuration{};
  command::restored_state of_operators{};           // lasting directives, with dates, and permanent attributes
  std::vector<command::attribute_item> of_agents{}; // permanent attributes that an agent wrote last
  std::vector<command::attribute_item> secrets{};   // the sealed copies on unrestricted nodes
  std::vector<std::string> granted_tickets{};
  bool operator==(const backup_data&) const = default;
};
struct token_line {
  command::token_id id{};
  command::token_state state{};
  command::token_grant grant{};
  std::uint32_t uses = 0;
  std::chrono::milliseconds left{}; // until it expires; 0 unless it is valid
  std::string created_by{};
  bool operator==(const token_line&) const = default;
};
struct token_list {
  std::vector<token_line> tokens{};
  bool operator==(const token_list&) const = default;
};
struct version_list {
  std::vector<version_line> versions{}; // newest first
  std::uint64_t left_out = 0;           // lines of changes
  bool operator==(const version_list&) const = default;
};

struct operation_list {
  std::vector<operations::summary> lines{}; // oldest first
  std::optional<operations::record> full{}; // of the one that was asked for
  bool operator==(const operation_list&) const = default;
};
struct operation_preview {
  operations::verdict judged{};
  plan_answer plan{}; // after the first step
  bool operator==(const operation_preview&) const = default;
};

// Before the answer: an order waits for a leader.
struct waiting {
  duration unled{}; // none is heard for so long
  duration left{};  // then the order is void
  bool operator==(const waiting&) const = default;
};

using any_answer =
    std::variant<failed, formed, ordered, actor_list, event_list, node_status, explanation, plan_answer,
                 attribute_value, noted, attribute_list, config_answer, waiting, node_facts, version_list,
                 evacuation_list, token_list, backup_data, operation_list, operation_preview, outage_list>;
struct answer : any_answer {
  using any_answer::any_answer;
  TROUPE_DECLARE_SPECIAL_MEMBERS(answer);
};

} // namespace troupe::console
