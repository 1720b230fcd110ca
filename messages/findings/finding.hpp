// A finding is one fact that an operator should know: a kind and its subjects. Logic uses only those. The sentences are
// made from them by describe(), and are for display.
#pragma once

#include "messages/command/command.hpp"

#include <optional>
#include <string>
#include <vector>

namespace troupe::console {

enum class finding_kind : std::uint8_t; // listed in kinds.hpp

// Decides the exit status of `troupe status`.
enum class severity : std::uint8_t {
  danger,  // data may be damaged now
  pending, // something is not as configured, or redundancy is reduced
  remark,  // does not change the exit status
};

inline constexpr std::size_t max_findings = 256;        // in one list of an answer
inline constexpr std::size_t max_finding_subjects = 64; // nodes, and resources, of one finding

// Members that do not apply to the kind are empty.
struct finding {
  finding_kind kind{};
  node_name node{};
  resource_name resource{};
  device_name device{};
  std::string name{};                     // of a ticket, secret, alert or unit, or the subject of a maintenance request
  std::vector<node_name> nodes{};         // other nodes that are involved
  std::vector<resource_name> resources{}; // affected resources
  std::uint32_t more_resources = 0;       // omitted from `resources`
  std::optional<config::action> action{};
  std::uint32_t count = 0; // failures, votes, probes or bytes
  std::uint32_t votes_needed = 0, votes_total = 0;
  std::optional<std::int32_t> exit_code{}; // of an agent
  std::string result{};                    // the exit code with its meaning
  std::optional<duration> time{};          // elapsed or remaining
  std::string cause{};                     // as reported by an agent, a device, the system or an operator

  // Set by describe(). They are also sent, because a client of another version may not know the kind.
  severity how = severity::pending;
  std::string what{};         // state and cause, without a final period
  std::string impact{};       // may be empty
  std::string way_out{};      // what to do; empty if nothing is needed
  std::string next_command{}; // the command that `way_out` recommends, if any

  bool operator==(const finding&) const = default;
};

// Adds severity and text from the catalog, and applies the size limits. A finding that already has `what` keeps its
// severity and text: another node or an agent-specific check has described it.
[[nodiscard]] finding describe(finding f);

// Appends describe(f).
void add(std::vector<finding>& to, finding f);

// At most `max` of the described findings, in their order. The kinds take turns, so that a frequent one displaces no
// other. The last one then has the kind `truncated`, and the worst severity of those that were dropped.
[[nodiscard]] std::vector<finding> limited(std::vector<finding> all, std::size_t max = max_findings);

// All sentences of a described finding on one line.
[[nodiscard]] std::string text_of(const finding& f);

[[nodiscard]] std::string rough_duration(duration d); // "45s", "90min", "3h", without a sign

} // namespace troupe::console
