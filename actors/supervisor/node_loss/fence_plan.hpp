// Which fence attempts the leader proposes, as a pure core: given the state and the time, commands, and what to tell
// about those who wait.
//
// A node needs a proof of death when it is lost and may hold something, or when a stop failed there [needs_proof]. It
// gets one attempt at a time, the first at once. A round tries each route once (fencing/routes.hpp), without a pause:
// what failed may be the device or the way to it. After a round there is a pause, which doubles: the devices are hardly
// better a moment later, and power switches stand few logins. An attempt that ended because its executor was lost does
// not count.
//
// So does one that is lost and held nothing [may_be_revived]: nothing waits for the proof, but it may have crashed, and
// comes back like any other when it is switched on again.
//
// What its own watchdog has ended by now is said as soon as that is due; it frees only what accepts it, so a stronger proof
// is sought all the same.
//
// So it is with a device that shuts a node out of a storage: its level is tried only while that would free something.
//
// What an operator has ordered (cluster::fencing_ordered) is a reason like the others, whatever the node holds and
// however it does, also under suspicion; a new order begins at once, with the first level. A fence test waits for the
// drain of its node, and ends after one round (fence_test_plan.cpp).
//
// Not for what is broken beyond the node (cluster::broken_beyond_node): a broken configuration would have every node
// fenced, one after the other and again and again, and everything on them. Its stop is retried instead. Nor for what an
// operator has in maintenance, or does not want managed; nor for anything as long as the whole cluster is in maintenance.
//
// A guest has no device: while its attempt is open ready() stops its machine, and it is proved dead when that is nowhere.
//
// Executors are members that have joined and are neither witnesses nor light, but not the target, and not one that waits for a proof itself while there
// are others. The leader's own node comes first, because it surely hears of the attempt; then by name.
//
// Attempts that conflict run one after another (cluster/fencing/fence_conflicts.hpp). A drained node is also fenced to get a
// power proof for its earlier boot (cluster/fencing/power_cycle.hpp).
//
// No attempt is proposed for a node under suspicion [K8]; nor, while it lasts, for one that is away for a planned restart,
// which may prove more than a device; nor for a boot that is known to be dead [I9].
//
// Facts are in the state: level, executor and end of the last attempt. What is kept here is only for pacing: the routes
// and rounds that have failed, as far as this leader has seen. A new leader or a new configuration begins with the
// shortest pause again.
//
// Rejected: one attempt per device at the same time. The first proof would do, and the others would switch a node off
// that has come back.
#pragma once

#include "actors/cluster/holdings.hpp"
#include "actors/fencing/routes.hpp"
#include "actors/supervisor/node_loss/stop_retry_plan.hpp"
#include "actors/supervisor/node_loss/unclean_holders.hpp"

#include <map>
#include <optional>
#include <string>
#include <vector>

namespace troupe::supervisor {

inline constexpr duration first_fence_pause = std::chrono::seconds{2}; // after all levels have failed; doubles
inline constexpr duration longest_fence_pause = std::chrono::minutes{2};
inline constexpr duration longest_revival_pause = std::chrono::hours{1}; // of a node for which nothing waits
inline constexpr std::size_t spared_named = 3; // so many resources' stories does one line tell
// An executor gives every step of an attempt a limit, which follows from the level's slowest device
// (agents::fence::longest_attempt). One from which nothing is heard for so much longer is given up; and one that cannot
// be heard (suspected, or restarting by plan) after late-margin. What it had begun may land later: the kernel's gate
// waits for that [K7].
inline constexpr duration overdue_margin = std::chrono::minutes{1};
// A proposal that the state does not show by then was lost or refused; it may be made again.
inline constexpr duration propose_fencing_again = std::chrono::seconds{1};
// So long after a cleanup its stop may take to begin; something else may be in its way for good.
inline constexpr duration stop_tried_again_within = std::chrono::seconds{5};
// Between the attempts of a request for an online node. A recovery is several actions, with short gaps between them.
inline constexpr duration idle_before_retry = std::chrono::seconds{1};
inline constexpr duration longest_wait_for_actions = std::chrono::seconds{30};
// A fence test ends if other attempts or a missing vote delay its next attempt for this long.
inline constexpr duration longest_wait_of_test = std::chrono::minutes{3};

enum class fence_wait : std::uint8_t {
  under_way,       // an attempt is open
  proposed,        // one is about to be
  pausing,         // all levels have failed, or the attempt is delayed; again soon
  no_executor,     // no other node has joined
  not_covered,     // no device has it among its targets, or it is online and its plugs are wrong
  no_fencing,      // no device is configured at all
  stop_unfenced,   // fencing is off, and a stop failed: nothing is assumed of a node that is here
  broken_resource, // what could not be stopped is broken elsewhere, too
  tried_again,     // the failed stop is retried first: after a cleanup, or because fencing was delayed
  left_alone,      // what could not be stopped is in maintenance, or not managed
  suspected,       // its loss is beyond the brake
  away,            // for a planned restart
  dead_but_held,   // its boot is proved dead, by what not all of its resources accept
  queued,          // until another attempt has ended, or a vote is available
  costs_quorum,    // the node would stay off, and quorum depends on it
  draining,        // its resources are moved away before a power cycle or a fence test
};

struct fence_standing {
  node_name target;
  fence_wait why{};
  std::string text; // for an operator: why, and what he can do
  bool operator==(const fence_standing&) const = default;
};

struct fence_plants {
  bool ignores_conflicts = false;
  bool skips_power_cycle = false;
  bool keeps_executor = false;
  bool skips_drain = false;
};

class fence_plan {
public:
  // `self` leads. Call it when the state has changed and at next_deadline(). The commands carry reason, causes and
  // principal; stamp, client and sequence are the caller's. What comes to nothing is proposed again by itself.
  std::vector<command::command> look(const cluster::state& s, const node_name& self, instant now);

  // Optional. After begin(), look() no longer reads all instances, and each change must be passed to note().
  void begin(const cluster::state& s);
  void note(const cluster::state& s, const cluster::delta& changed) { unclean_.note(s, changed); }

  // The members that answer the leader's heartbeat. Until the first call, all count as answering.
  void responding(std::vector<node_name> members) { responding_ = std::move(members); }
  // Only for the leader. A plan assumes that each step succeeds, which would be too hopeful for such a retry.
  void enable_stop_retries() { retry_plan_.emplace(); }
  void plant(fence_plants bugs) { bugs_ = bugs; }

  // As of the last look.
  [[nodiscard]] std::optional<instant> next_deadline() const { return deadline_; }
  [[nodiscard]] const std::vector<fence_standing>& waiting() const { return waiting_; } // by target
  [[nodiscard]] const stop_retries& due_stop_retries() const { return due_retries_; }

private:
  struct pace {               // of one target
    log_index attempt{};      // the newest seen
    instant since{};          // when it was seen first
    bool counted = false;     // it was seen closed
    log_index configuration;  // when it was seen first
    std::uint32_t rounds = 0; // so often all routes have failed
    std::set<fencing::route> tried; // in this round
    instant not_before{};
    std::optional<instant> executor_gone;
    std::optional<instant> proposed;
    std::optional<instant> cleaned_up; // since when its failed stops are to be tried again
    node_name proposed_to; // the executor
    std::optional<instant> watchdog; // when its watchdog's proof was proposed
    bool machine_off = false; // of a guest: what was proposed last is its proof
    log_index ordered{};   // the operator's order that was seen last
    std::optional<command::fence_attempt> pending; // proposed, and not yet in the state
    log_index pending_after{};                     // the version of the target's attempt record at that time
    std::optional<instant> vote_missing_since;
    std::optional<instant> due_since; // nothing but a last retry of its failed stops has delayed fencing since
    bool site_offline = false; // at the last look
    bool proved_by_leader = false; // in an even split
    bool target_acts = false; // at the last look, an action was running that began after the last attempt
    instant idle_since{};     // the end of that attempt or action
    bool drains = false;      // at the last look, the drain for a test was in progress
    std::optional<instant> drained_at{}; // when that ended
    instant test_ready{};                // since then the test could have made an attempt
    std::string test_failure{};          // not empty: the test is over, and its end is proposed
  };
  struct view { // one target in this look
    const cluster::state& s;
    const node_name& self; // leads
    const node_name& target;
    const cluster::member& node;
    const cluster::entry<cluster::attempt>* last; // of this need; nullptr: none yet
    bool lost = false;
    const cluster::entry<cluster::directive>* order; // an operator's; nullptr: there is none
  };

  bool waits_for_stops(const view& v, pace& p, instant now);
  bool waits_for_last_retry(const view& v, pace& p, instant now);
  void plan_stop_retries(const cluster::state& s, const node_name& target, instant now);
  [[nodiscard]] stamp cluster_time(instant now) const;
  void consider_reboot(const view& v, pace& p, instant now, std::vector<command::command>& out);
  void consider(const view& v, instant now, std::vector<command::command>& out);
  bool consider_off_machine(const view& v, instant now, std::vector<command::command>& out);
  void consider_machine(const view& v, pace& p, instant now, std::vector<command::command>& out);
  void consider_watchdog(const view& v, instant now, std::vector<command::command>& out);
  void consider_open(const view& v, pace& p, instant now, std::vector<command::command>& out);
  void consider_order(const view& v, pace& p, instant now, std::vector<command::command>& out);
  void carry_out_order(const view& v, pace& p, instant now, std::vector<command::command>& out);
  void consider_test(const view& v, pace& p, instant now, std::vector<command::command>& out);
  bool waits_for_drain(const view& v, pace& p, instant now);
  void consider_attempt(const view& v, pace& p, instant now, std::vector<command::command>& out);
  void consider_assumption(const view& v, pace& p, instant now, std::vector<command::command>& out);
  void consider_power_cycle(const view& v, instant now, std::vector<command::command>& out);
  std::vector<fencing::route_option> open_routes(const view& v, const std::set<std::uint32_t>& levels, instant now);
  std::optional<fencing::route> choose_route(const view& v, pace& p, const std::set<std::uint32_t>& levels, instant now);
  [[nodiscard]] bool is_silent(const view& v, const node_name& node) const;
  bool waits_for_actions(const view& v, pace& p, instant now);
  bool waits_for_quorum(const view& v, pace& p, const command::fence_attempt& wanted, instant now);
  void count_end(const view& v, pace& p, instant now) const;
  void propose(const view& v, pace& p, instant now, command::body what, reason why, std::vector<command::command>& out);
  void wait(const view& v, fence_wait why, std::string text);
  void wake_at(instant when) { deadline_ = deadline_ ? std::min(*deadline_, when) : when; }

  std::map<node_name, pace> paces_;
  std::vector<fence_standing> waiting_;
  std::optional<instant> deadline_;
  std::optional<std::vector<node_name>> responding_;
  stamp newest_stamp_{}; // cluster time is counted on from here while the log is idle
  instant newest_stamp_seen_{};
  std::optional<stop_retry_plan> retry_plan_;
  stop_retries due_retries_;
  fence_plants bugs_;
  unclean_holders unclean_;
  bool follows_ = false;
};

} // namespace troupe::supervisor
