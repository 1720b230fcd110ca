// An operation is a request that takes several steps. Its record is replicated, so it survives
// the client and the leader. The schema is operation.capnp.
//
// Each kind has a header with its request, which declares:
//   progress       the type of its steps
//   kind           its name in JSON
//   needed_right   of [access]; unset: only root
//   has_findings   `status` has a finding while it runs, and if its result needs attention
//   describe()     its title and its current step                   } the renderer, in
//   explain()      the text of a cause; empty: cause_text.cpp has it } messages/operations/KIND_text.cpp
// It also has kernel rules (actors/cluster/operations/kind_rules.hpp) and a core (actors/operations/core.hpp).
#pragma once

#include "messages/operations/leave.hpp"
#include "messages/operations/remove_node.hpp"
#include "messages/operations/restart.hpp"
#include "messages/operations/revoke_ticket.hpp"
#include "messages/operations/rolling_update.hpp"
#include "messages/operations/switchover.hpp"
#include "messages/types/time.hpp"

#include <variant>

namespace troupe::operations {

inline constexpr std::size_t max_open = 16;
inline constexpr std::size_t max_finished = 64;
inline constexpr std::size_t max_owner = 255; // bytes
inline constexpr std::size_t max_note = 1024; // bytes
inline constexpr std::chrono::hours max_timeout{24 * 365};

// The table of kinds, in the order of the unions in operation.capnp. Append only.
using request = std::variant<leave, remove_node, rolling_update, restart, switchover, revoke_ticket>;

template <class Request>
struct progress_of_all;
template <class... Kinds>
struct progress_of_all<std::variant<Kinds...>> {
  using type = std::variant<typename Kinds::progress...>;
};
using progress = progress_of_all<request>::type;

// A step that only a client can take.
using client_report = rolling_report;

// --- Effects. The kernel applies them in the entry that advances the operation. ---

enum class claim_kind : std::uint8_t { standby, maintenance, target_role, move, ban };

// A directive whose origin is the operation. It ends with the operation at the latest.
struct claim {
  claim_kind kind{};
  std::string subject{};
  node_name node{};    // of a ban
  config::role role{}; // of a target role or a ban
  node_name to{};      // of a move
  bool operator==(const claim&) const = default;
};

struct release {
  claim_kind kind{};
  std::string subject{};
  node_name node{}; // of a ban
  bool operator==(const release&) const = default;
};

// The daemon with this session shuts down gracefully, and stays down.
struct shut_down {
  node_name node{};
  session_id session{};
  bool operator==(const shut_down&) const = default;
};

using effect = std::variant<claim, release, shut_down>;

// --- The record. All times are cluster time. ---

struct record {
  log_index id{}; // of the request
  request what{};
  progress step{}; // the alternative that belongs to `what`
  std::string owner{};
  node_name origin{}; // where it was requested
  std::string note{};
  stamp began{};
  stamp step_began{}; // when `step` last changed
  std::optional<stamp> deadline{};
  bool admitted = false; // false: it has changed nothing yet
  std::optional<cause> waits_for{};
  stamp waits_since{}; // for this kind of cause
  reservation reserved{};
  std::optional<shut_down> shutdown{};
  std::string cancelled_by{}; // a user has asked for its end
  std::optional<final_result> result{};
  stamp ended{};
  bool operator==(const record&) const = default;
};

// One step. Unset members keep their values, except `waits_for`.
struct change {
  std::optional<progress> step{}; // the first one admits the operation, unless it comes with a result
  std::vector<effect> effects{};
  std::optional<reservation> reserved{};
  // The kernel refuses the step if one of these voters has gone, is going or is reserved by now.
  std::vector<node_name> relies_on{};
  std::optional<duration> timeout{}; // a new deadline, counted from this step; zero: none
  std::optional<cause> waits_for{};
  std::optional<final_result> result{};
  bool operator==(const change&) const = default;
};

inline std::string_view kind_of(const request& what) {
  return std::visit([](const auto& each) { return each.kind; }, what);
}

// Calls visit(request, progress) with the types of the record's kind.
template <class Record, class Visit>
decltype(auto) visit_kind(Record& r, Visit visit) {
  return std::visit(
      [&]<class Kind>(const Kind& what) -> decltype(auto) {
        return visit(what, std::get<typename Kind::progress>(r.step));
      },
      r.what);
}

inline progress first_step(const request& what) {
  return std::visit([]<class Kind>(const Kind&) -> progress { return typename Kind::progress{}; }, what);
}

inline final_result refused(cause why) {
  return {ending::refused, std::move(why)};
}

} // namespace troupe::operations

namespace troupe::command {

// Its index is the operation's id. A refusal by the rules of its kind is stored as the operation's result.
struct operation_requested {
  operations::request what{};
  std::string note{};
  duration timeout{}; // zero: no deadline
  bool operator==(const operation_requested&) const = default;
};

// Asks a running operation to end, or dismisses a result that needs attention.
struct operation_cancelled {
  log_index id{};
  std::string kind{}; // must be that of the operation; it decides which right the user needs
  bool operator==(const operation_cancelled&) const = default;
};

struct operation_reported {
  log_index id{};
  operations::client_report report{};
  bool operator==(const operation_reported&) const = default;
};

} // namespace troupe::command

namespace troupe::cluster {

struct operation_key {
  log_index id{};
  auto operator<=>(const operation_key&) const = default;
};

} // namespace troupe::cluster
