// The answers to a change and to its preview.
#pragma once

#include "messages/console/status.hpp"
#include "messages/operations/summary.hpp"
#include "messages/types/compiled_once.hpp"

#include <string>
#include <vector>

namespace troupe::console {

inline constexpr std::size_t max_named_conflicts = 8;
struct ordered { // it stands in the log, applied or refused
  outcome what{};
  std::vector<std::string> conflicts{}; // of a change with terms: what has changed since it was made
  std::optional<log_index> replaced{};  // the version that such a change was merged with
  bool unchanged = false;               // it was applied, and the state had all of it already
  // What the request costs (actors/operations/cost.hpp).
  std::vector<operations::explained_cause> warnings{};
  // After a review: the question for the wait. Its only request is the completed one.
  std::optional<settle_question> awaited{};
  bool operator==(const ordered&) const = default;
};

enum class change_kind : std::uint8_t { added, removed, changed };
struct change_line {
  change_kind kind{};
  std::string subject{};
  std::vector<std::string> details{};
  bool restarts = false;
  bool reloads = false;
  bool operator==(const change_line&) const = default;
};
struct step_line {
  std::uint32_t wave = 0; // those of one wave wait for earlier ones only; 0: under way
  step_kind kind{};
  resource_name resource{};
  node_name node{};
  std::string what{};
  std::string because{};
  std::optional<step_action> action{}; // of step_kind::act
  bool operator==(const step_line&) const = default;
};
struct running_line {
  resource_name resource{};
  node_name node{};
  config::role role{};
  bool operator==(const running_line&) const = default;
};
// Why a resource could not run, or could not be promoted: these rules cannot all hold if it does.
struct conflict_line {
  resource_name resource{};
  config::role role = config::role::started;
  std::vector<std::string> rules{};
  bool operator==(const conflict_line&) const = default;
};

struct plan_answer {
  log_index version{};              // of the configuration that it starts from
  std::string refused{};            // the question cannot be: why
  config::fencing_policy fencing{}; // as it would be
  std::vector<change_line> changes{};
  std::vector<step_line> steps{};
  std::vector<wait_line> waits{};    // what stays undone
  std::vector<std::string> others{}; // what else stays undone
  std::uint64_t left_out = 0;        // lines beyond max_rows
  bool cut = false;                  // it was not followed to its end
  std::optional<stamp> unled{};      // no leader is heard: nothing of it can be done, and so old is what it rests on
  std::vector<running_line> after{}; // what would run in the end, on nodes that are there
  bool leaderless = false;           // too few voters would be left: nothing would be done, and no-quorum decides
  std::optional<failover_obstacle> obstacle{}; // why resources would stay down after the loss of ask_plan::failing
  std::optional<duration> watchdog_wait{};     // how long the failover would wait for a watchdog
  std::vector<node_name> self_fencing{};       // nodes whose watchdog makes them stop everything without quorum
  std::vector<resource_name> deferred_stops{}; // the new configuration stops them once they are managed again
  std::vector<device_name> last_sbd_disks{};   // SBD devices that reset their targets if one more disk fails
  std::vector<dead_address> dead_addresses{};
  bool fails_over_by_lease = false;            // no failover would need fencing
  std::vector<ordered> tried{};                // one for each of ask_plan::tried
  std::vector<conflict_line> conflicts{};      // for the first resources that stay down
  std::vector<resource_name> pair_addresses{}; // those whose `pair-failover` acts
  std::optional<loss_effects> effects{};       // see ask_plan::with_effects
  TROUPE_DECLARE_SPECIAL_MEMBERS(plan_answer);
  bool operator==(const plan_answer&) const = default;
};

// Removes the steps and problems that `known` has too, and closes the gaps between the waves.
void subtract(plan_answer& plan, const plan_answer& known);

} // namespace troupe::console
