// plan(): what the cluster would do from here, if all went well. On a copy of the state: repeat what the leader does
// (fence_plan, place(), ready()), assume that it succeeds, and apply it, to a fixed point.
//
// It asks the same cores as the director, and the kernel judges each command, so a plan cannot show what the cluster
// would not do. Assumed: every act, probe and fencing succeeds, what nobody has looked for yet is not there, no service
// fails meanwhile, and gates pass with time. What then still waits, waits for somebody outside of the cluster.
// A plan for a loss of nodes also heeds the known faults: a failing device fails again, and watchdog leases expire.
// The address lease of a lost node expires in every plan, if enough voters remain.
// [I12] The plan of a state in which some of a plan has been carried out is the rest of it.
//
// A wave is what goes out at the same time: each of its steps waits for earlier waves only. The real cluster knows no
// waves; there a step waits only for those that it needs.
// Rejected: a planner of its own for showing (the peer's simulator runs its whole engine again): two that must agree.
//
// Pure. Bounded by max_plan_steps and max_waves.
#pragma once

#include "actors/supervisor/actions/ready.hpp"
#include "actors/supervisor/actions/undone.hpp"
#include "actors/supervisor/survival/known_faults.hpp"
#include "messages/console/forecast.hpp"

namespace troupe::supervisor {

inline constexpr std::size_t max_plan_steps = 20'000;
inline constexpr std::size_t max_waves = 2'000;
inline constexpr std::size_t max_planned_fence_failures = 64; // for one target

struct plan_question { // what if; empty: what is still to be done
  std::optional<config::cluster> configuration{};
  std::vector<node_name> failing{}; // lost all of a sudden
  std::vector<node_name> standby{};
  std::size_t steps = max_plan_steps; // no more than these, or as many as the command has that reaches them
  // The losses and standbys come when the configuration has been applied, the nodes that it adds have joined, and all
  // that follows from it is done; the steps until then are not listed. Otherwise all comes at once.
  bool settled = false;
  known_faults faults{};    // only used with `failing`
  stamp now{};              // cluster time, if it is later than the newest command
  bool with_reasons = true; // false: skips the explanations of placements and of what remains undone
  std::vector<resource_name> reloadable{}; // as in command::config_set
  std::vector<std::string> failing_sites{}; // lost with their nodes and fence devices
  command::restored_state restored{}; // with `configuration`
  bool after_maintenance = false;     // the maintenance of the whole cluster has ended
  bool incremental = true;            // false: each wave repeats all of the leader's work, for the same plan
  bool fencing_succeeds = true;       // false: no fence device is called, so what needs one stays undone
};

using console::step_action;
using console::step_kind;
struct planned_step {
  std::uint32_t wave = 0; // from 1; 0: under way when it was asked
  step_kind kind{};
  resource_name resource{}; // look: empty, all that was not looked for
  node_name node{};         // where; fence: the target; place: empty
  step_action action{};     // act
  std::string text{};       // "start db on n2"
  std::string because{};
  bool operator==(const planned_step&) const = default;
};

struct plan {
  std::string refused{}; // the question itself cannot be: why; then there is nothing else
  std::vector<planned_step> steps{}; // as they are carried out; a later one may have a smaller number
  std::vector<wait> waits{};         // what stays undone, and what each waits for
  std::vector<std::string> others{}; // what else stays undone: a sentence each
  bool cut = false;                  // plan_question::steps: there would be more
  cluster::state after{};            // as it would be when these steps are done
  bool leaderless = false;           // no majority would be left: there are no steps
  std::optional<console::failover_obstacle> quorum_obstacle{}; // why not
  std::vector<node_name> lost{};                               // plan_question::failing, and the nodes of lost sites
  std::map<node_name, device_name> failed_fencing{};           // by target: the device that failed last
  std::optional<duration> watchdog_wait{};                     // the longest lease that had to expire
  std::set<std::string> lost_sites{};
  bool only_whole_sites = false; // no other node was asked to fail
  std::optional<quorum_loss> without_quorum{}; // if `leaderless`
  std::size_t placements = 0, examined = 0; // the work: runs of place(), and resources and instances that ready() read
};

// `self`: whose plan it is, who would fence.
plan make_plan(cluster::state s, const plan_question& asked, const node_name& self);

} // namespace troupe::supervisor
