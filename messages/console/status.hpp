// The answer to ask_status.
#pragma once

#include "messages/command/command.hpp"
#include "messages/command/directive_origin.hpp"
#include "messages/console/forecast.hpp"
#include "messages/console/health.hpp"
#include "messages/console/resource_cause.hpp"
#include "messages/console/settling.hpp"
#include "messages/console/wait_reason.hpp"
#include "messages/findings/finding.hpp"
#include "messages/operations/summary.hpp"
#include "messages/outages/outage.hpp"
#include "messages/types/compiled_once.hpp"

#include <string>
#include <vector>

namespace troupe::console {

enum class part : std::uint8_t { none, learner, follower, candidate, leader }; // none: no replica yet
enum class standing : std::uint8_t { unknown, votes, learner };                // of a voter, as far as seen from here
enum class presence : std::uint8_t { never_seen, joined, detached, suspected, lost, down, left };
enum class phase : std::uint8_t { starting, running, failed, stop_failed, unknown };

struct member_line {
  node_name node{};
  bool configured = true;
  presence here{};
  std::optional<stamp> since{}; // until, for a detached one; none for never_seen and joined
  std::string evidence{};
  session_id session{};
  log_index boot{};
  std::uint32_t not_probed = 0; // resources of which nobody has looked yet whether they run there
  bool witness = false;
  bool light = false;
  resource_name runs_in{}; // of a guest
  bool unprovable = false; // if it were lost, nothing but an operator's word could prove its death
  bool rests = false;      // it was lost too often, and gets only what no other node can run
  bool shut_out = false;   // of the storage, until it is rebooted
  node_name cut_from{};    // a voter that it reaches only through a third node; of two ends of a link one says so
  bool given_up = false;   // when the cluster was recovered, and has not come back since
  bool always_fence = false;
  bool boot_is_dead = false; // fenced, also after a graceful shutdown
  std::string site{};
  bool restricted = false;
  bool operator==(const member_line&) const = default;
};
struct voter_line {
  node_name node{};
  standing as{};
  bool operator==(const voter_line&) const = default;
};
struct holder_line {
  resource_name resource{};
  std::uint32_t ordinal = 0;
  node_name node{};
  phase now{};
  config::role role{};
  std::int32_t exit_code = 0;
  std::optional<config::action> open{}; // the act that is on its way
  bool unready = false;                 // it waits for its health check
  bool pair_failover = false;           // the key acts, so nothing waits for the fencing of this holder
  bool observed = false;                // the answering node sees that it serves, whatever the log says of its node
  bool stands_in = false;               // the answering node serves it outside the log
  bool operator==(const holder_line&) const = default;
};
struct failure_line {
  resource_name resource{};
  node_name node{};
  std::uint32_t count = 0;
  stamp last{};
  std::int32_t exit_code = 0;
  std::string note{};
  std::uint32_t failed_starts = 0, failed_promotes = 0; // since the last success on this node
  std::string operation{}; // of the last failure, such as "start" or "monitor"; empty if it is not recorded
  bool operator==(const failure_line&) const = default;
};
struct attempt_line { // an open fence attempt, or one that failed in this boot of its target
  node_name target{};
  node_name executor{};
  stamp opened_at{};
  std::string note{};
  bool failed = false;
  duration age{};             // when it was asked
  std::uint32_t failures = 0; // consecutive failed attempts, including earlier ones
  std::string last_error{};
  device_name device{}; // set if the target has only this one
  bool operator==(const attempt_line&) const = default;
};
// Of a request to start or promote.
enum class start_effect : std::uint8_t {
  other,
  none,                    // the configuration asks for the same
  overrides_configuration, // it says `target = "stopped"`
};
struct directive_line {
  command::directive_kind kind{};
  std::string subject{};
  config::role role{};
  node_name to{};
  std::string owner{};
  std::string note{};
  std::optional<stamp> expires{};
  std::optional<duration> left{}; // until then, when it was asked
  std::string ticket{};           // maintenance: the ticket whose revocation caused it
  node_name node{};               // of a ban
  std::optional<command::restart_progress> restart{};
  std::optional<command::rolling_progress> rolling{};
  command::directive_origin origin{};
  std::vector<directive_line> other_claims{}; // they keep the directive active when this claim ends
  log_index version{};                        // the last change of any claim; only in the whole status
  std::optional<duration> age{};              // unset: the history of the answering node does not tell
  bool may_be_older = false;                  // `age` is a lower bound
  start_effect effect{};
  bool operator==(const directive_line&) const = default;
};
struct calendar_line { // one that is off by more than a second
  node_name node{};
  duration ahead{}; // of the middle one of the voters'
  bool operator==(const calendar_line&) const = default;
};
// Where a configured resource stands, by what ready() says of it.
enum class service_state : std::uint8_t {
  good,         // everywhere it belongs, in its role
  stopped,      // nowhere, as wanted
  under_way,    // an act is open
  due,          // something is to be done now, and nothing is in its way
  waits,        // something is to be done, and cannot yet; see `waits`
  left_alone,   // not as it should be, in maintenance or unmanaged
  nowhere,      // no node may run it
  not_placed,   // nobody has decided yet where it belongs
  removed,      // no longer configured, and still there
  not_promoted, // where it belongs, and nowhere promoted
};
struct service_line {
  resource_name resource{};
  std::string group{}; // whose member it is; empty: none
  bool cloned = false;
  config::role wanted{}; // an operator's word counted
  bool managed = true;
  log_index assigned{}; // the decision about its places; 0: none yet
  std::vector<command::placement> places{};
  service_state now{};
  bool promotable = false;
  std::optional<stamp> again{};   // when it is due: until then its start waits, for its failures
  bool too_many = false;          // more instances run than may
  resource_name needs_resource{}; // the resource that it waits for
  std::optional<resource_cause> cause{};
  bool pair_failover = false;              // the key acts
  bool unserved = false;                   // the pair is apart, and the answering node sees nobody serve it
  std::optional<bool> stand_in_override{}; // on the answering node
  bool operator==(const service_line&) const = default;
};
struct wait_line { // what an instance that is not as it should be waits for
  resource_name resource{};
  std::uint32_t ordinal = 0;
  node_name node{};
  wait_reason why{};
  std::string what{}; // a sentence
  node_name blocking_node{};
  resource_name blocking_resource{};
  bool operator==(const wait_line&) const = default;
};
struct overdue_line { // an open act older than its time-out
  resource_name resource{};
  std::uint32_t ordinal = 0;
  node_name node{};
  config::action action{};
  log_index act{};
  stamp since{};
  duration timeout{};
  bool reachable = true; // its node has joined: its own report may still come
  duration age{};        // when it was asked
  bool operator==(const overdue_line&) const = default;
};
struct proof_line { // a boot that something waits for: that it is proved dead, in a way that it accepts
  node_name node{};
  log_index boot{};
  bool here = false;                  // it is joined, and a stop failed there
  bool left_over = false;             // it is proved dead, and what is held did not accept that kind of proof
  bool attempt = false;               // a fence attempt is open
  std::vector<device_name> devices{}; // that have it as a target
  std::string last_failure{};         // of the newest attempt
  std::vector<resource_name> held{};  // what may run there; at most max_held_shown
  std::uint32_t more = 0;             // how many more
  std::string spared{};               // the text of `obstacle`
  std::optional<finding> obstacle{};  // why ordinary fencing does not proceed
  bool operator==(const proof_line&) const = default;
};
inline constexpr std::size_t max_held_shown = 8;

struct time_limits { // what the timers derive from
  duration tolerate{}, restart_grace{}, boot_grace{}, late_margin{};
  bool operator==(const time_limits&) const = default;
};

struct cluster_status { // from the state
  std::string name{};
  lineage_id lineage{};
  std::uint32_t level = 1;
  log_index index{};
  stamp now{};
  log_index configuration{}; // its version
  config::fencing_policy fencing{};
  time_limits limits{};
  std::vector<member_line> members{};
  std::vector<voter_line> voters{};
  std::vector<holder_line> holders{};
  std::vector<failure_line> failures{};
  std::vector<attempt_line> attempts{};
  std::vector<directive_line> directives{};
  std::vector<service_line> services{}; // by name; members of a group together, in its order
  std::vector<wait_line> waits{};
  std::vector<overdue_line> overdue{};
  std::vector<proof_line> proofs{};
  std::uint64_t left_out = 0;      // lines beyond max_rows
  std::string halted{};            // why this node applies no more commands; empty: it does
  std::vector<finding> findings{}; // from the state
  std::vector<calendar_line> calendars{};
  std::optional<survival> survives{}; // unset: not requested, or no quorum
  std::optional<config::no_quorum_policy> no_quorum{};
  std::vector<operations::summary> operations{};  // those that are open or need attention
  bool fails_over_by_lease = false;               // no failover needs fencing
  std::vector<outages::account> outages{};        // the newest unplanned ones, oldest first
  std::vector<replication::sync_set> sync_sets{}; // of the resources with `promotable.by-position`
  TROUPE_DECLARE_SPECIAL_MEMBERS(cluster_status);
  bool operator==(const cluster_status&) const = default;
};
struct replica_line {
  part as = part::none;
  node_name leader{}; // empty: none known
  slot_number chosen{};
  slot_number newest_known{};
  slot_number snapshot{};
  bool operator==(const replica_line&) const = default;
};
struct link_line {
  node_name peer{};
  bool datagrams = false;
  bool stream = false;
  bool operator==(const link_line&) const = default;
};
enum class rejection_kind : std::uint8_t {
  other,
  stray, // left over from an earlier connection
  unknown_node,
  wrong_key,
  other_cluster,
};
struct refused_line { // what was turned away at the door
  std::string why{};
  std::uint64_t count = 0;
  std::string last_from{};
  std::string last_who{}; // the node that it was taken for, by its own word; empty: nobody can tell
  stamp last{};
  duration age{}; // of the last, when it was asked
  rejection_kind kind{};
  bool operator==(const refused_line&) const = default;
};
struct agent_folders { // where a node looks for agents
  std::vector<std::string> resource{}, fence{};
  std::string no_commands{}; // why it has none of those that agents call; empty: it has
  bool operator==(const agent_folders&) const = default;
};
struct node_status {
  node_name node{}; // who answers
  std::optional<session_id> session{};
  std::string kept_out{};                  // why it has none; empty: nothing is wrong
  std::optional<cluster_status> cluster{}; // none: it belongs to no cluster
  replica_line replica{};
  std::vector<link_line> links{};
  std::vector<refused_line> refused{};
  std::vector<std::string> fence_troubles{}; // devices that this node cannot use: a sentence each
  std::string history_trouble{};             // why it is not written any more; empty: it is
  agent_folders agents{};
  std::vector<finding> findings{};   // of this node itself
  std::optional<duration> unled{};   // it hears no leader, for so long; unset: it does
  std::vector<node_name> unproved{}; // its half of the voters needs their deaths; first who needs an operator's word
  std::optional<health_report> health{};           // judged before the lists were cut
  std::optional<failover_summary> last_failover{}; // only sent with the survival forecast
  std::optional<settle_answer> settling{};         // see ask_status
  std::optional<failure_tally> tally{};            // likewise
  bool operator==(const node_status&) const = default;
};

} // namespace troupe::console
