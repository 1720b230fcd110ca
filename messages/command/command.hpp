// The commands of the log: every fact of the cluster is one of these. Cluster state = fold(apply, log).
//
// A command says who wants it, why and on what grounds, never what it leads to: that is apply()'s (actors/cluster).
// An equal value is no command. A command means what its level says; new bodies come with a new level.
#pragma once

#include "messages/address/report.hpp"
#include "messages/command/call_details.hpp"
#include "messages/command/delayed_attributes.hpp"
#include "messages/command/enrollment.hpp"
#include "messages/command/evacuation.hpp"
#include "messages/command/node_findings.hpp"
#include "messages/command/node_reports.hpp"
#include "messages/command/outcome.hpp"
#include "messages/command/plugs.hpp"
#include "messages/command/procedures.hpp"
#include "messages/command/updates.hpp"
#include "messages/config/config.hpp"
#include "messages/config/patch.hpp"
#include "messages/level.hpp"
#include "messages/operations/operation.hpp"
#include "messages/outages/cause.hpp"
#include "messages/replication/records.hpp"
#include "messages/types/compiled_once.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <variant>
#include <vector>

namespace troupe::command {

inline constexpr std::size_t max_causes = 8;
inline constexpr std::size_t max_ifs = 256;
inline constexpr std::size_t max_report_items = 4096;
inline constexpr std::chrono::hours max_detach{1};
inline constexpr std::chrono::hours max_lease{1};
inline constexpr std::size_t max_attribute_name = 255;   // bytes
inline constexpr std::size_t max_attribute_value = 4096; // bytes
inline constexpr std::size_t max_attribute_items = 256;  // of one command
// So that one command sets a secret on all nodes.
inline constexpr std::size_t max_secret_items = config::max_nodes;
inline constexpr std::size_t max_note = 1024; // bytes of an operator's reason, of evidence, of an agent's last words

// Who stands behind a command. A node may speak only for itself; an operator is known by the credentials of the
// caller of the control socket.
struct principal {
  node_name node{};                    // where it came from
  std::optional<std::string> user{};   // an operator: "alice (1000)"; unset: the node itself, or the leader
  bool operator==(const principal&) const = default;
};

struct provenance {
  std::uint32_t level = known_level;
  stamp at{};                          // on its way to the leader: what its sender's calendar shows; 0: it did not say
  std::vector<log_index> causes{};     // the commands that led to this one; at most max_causes
  reason why = reason::none;
  principal by{};
  client_id client{};                  // 0: nobody waits for an answer
  std::uint64_t sequence = 0;        // of the client, rising
  // Of an operator's order on its way from a node's desk to the leader; never in the log (actors/cluster/ledger/wishes.hpp).
  std::chrono::milliseconds patience{}; // so long its caller still waits; 0: without a limit
  log_index read_to{};                  // so far its desk has read the log; 0: unknown
  bool operator==(const provenance&) const = default;
};

// --- membership ---
struct node_joined {
  node_name node{};
  machine_id machine{};
  boot_id boot{};
  session_id replaces{};               // its session before, 0 for none: compare-and-set
  std::uint32_t max_level = known_level; // what its program knows
  stamp last_contact{};                  // with a quorum, if it had lost that; 0: unknown
  stamp ended_by{};                      // its previous daemon had ended by then; 0: unknown (feature::outage_ranges)
  bool operator==(const node_joined&) const = default;
};
struct node_left { // it drained and holds nothing
  node_name node{};
  session_id session{};
  bool operator==(const node_left&) const = default;
};
struct detach { // a planned restart of the daemon or of the machine: no suspicion before `until`
  node_name node{};
  session_id session{};
  stamp until{};
  bool operator==(const detach&) const = default;
};
struct suspected { // no acts, no fencing; `lifted` takes it back when the node is heard again
  node_name node{};
  session_id session{};
  bool lifted = false;
  std::string evidence{};
  bool operator==(const suspected&) const = default;
};
struct node_lost {
  node_name node{};
  session_id session{};                // 0: it was configured at formation and never seen
  std::string evidence{};
  std::chrono::milliseconds silence{}; // how long it had not answered; only for the history
  std::uint64_t off_plugs = 0;         // not 0: these proven plugs read off (cluster::level_identity)
  bool is_stalled = false;             // it answers, and `silence` is that of its log (feature::outage_ranges)
  bool operator==(const node_lost&) const = default;
};

// --- operators ---
// Subject: a node, a resource or group, or (maintenance and shutdown) the whole cluster, "".
enum class directive_kind : std::uint8_t {
  standby,
  maintenance,
  target_role,
  move,
  fence,    // It stands until `boot` is fenced
  shutdown, // Every member that is here is to stop what it runs, and leave; what stands of it are their standbys
  ban,      // from `node`; with the role `promoted`, only that role is banned
  restart,  // of the instances on `node`, or of all
  rolling,  // the progress of `troupe rolling`; it has no subject
};
inline constexpr directive_kind last_directive = directive_kind::rolling;
inline constexpr std::string_view lock_owner = "shutdown-lock"; // of the orders that the cluster gives itself for that
// A test is an operator's request for an online node. It ends after one round of all fence devices (level 13).
enum class fence_mode : std::uint8_t {
  until_fenced,
  test,        // the node is drained first
  forced_test, // it is not
};
struct directive {
  directive_kind kind{};
  std::string subject{};
  bool lifted = false;
  config::role role{};               // target_role
  node_name to{};                      // move
  std::string note{};                  // why, in the operator's words
  std::optional<stamp> expires{};
  std::optional<log_index> boot{};     // fence: the boot that the request is meant for
  std::string ticket{};                // maintenance: the ticket whose revocation caused it
  node_name node{};                    // ban, restart
  std::optional<rolling_progress> rolling{};
  fence_mode mode{};                   // fence
  bool operator==(const directive&) const = default;
};
struct cleanup { // forgets failures; an empty name means all
  resource_name resource{};
  node_name node{};
  bool operator==(const cleanup&) const = default;
};

// An order that its daemon has refused itself: it changes nothing, and is for the history. It is passed on as a
// text only, so that no mistake here can carry it out.
struct denied {
  std::string what{};  // "standby n1"
  bool lapsed = false; // its author waited no longer; else he had no right to it
  bool operator==(const denied&) const = default;
};

// What an act may rely on [K5]. Nothing that churns: no attributes, monitor results, clocks.
struct relies_on {
  enum class what : std::uint8_t { assignment, cell, session, standby };
  what kind{};
  resource_name resource{}; // assignment, cell
  std::uint32_t ordinal = 0; // cell
  node_name node{};         // cell, session, standby
  log_index version{};      // 0: there was no such record
  bool operator==(const relies_on&) const = default;
};

// --- what should run where ---
struct placement {
  node_name node{};
  std::uint32_t ordinal = 0;         // of a globally unique clone's instance, else 0
  config::role role = config::role::started;
  auto operator<=>(const placement&) const = default;
};
struct assignment {
  resource_name resource{};
  std::vector<placement> places{};     // sorted; empty: nowhere
  std::optional<outages::cause> why{}; // an instance loses its place or role (feature::outage_ranges)
  // Of an address in a pair: refused if its assignment is newer than this version (feature::senior_holders).
  std::optional<relies_on> replaces{};
  bool operator==(const assignment&) const = default;
};
struct assigned {
  std::vector<assignment> items{};
  bool operator==(const assigned&) const = default;
};

// --- acts ---
// One instance on one node. The ordinal is 0 but for globally unique clones.
struct cell {
  resource_name resource{};
  std::uint32_t ordinal = 0;
  node_name node{};
  auto operator<=>(const cell&) const = default;
};

// Of a start that an operator requested with `troupe debug-start`. The node keeps its output.
enum class debug_mode : std::uint8_t { none, output, trace };

struct act {
  cell at{};
  config::action action{};
  session_id session{};
  std::vector<relies_on> ifs{};
  std::optional<node_name> migrate_to{}; // of a stop: the instance moves there by live migration
  debug_mode debug{};
  std::optional<outages::cause> why{}; // of a stop or demotion (feature::outage_ranges)
  bool operator==(const act&) const = default;
};
struct withdraw { // the node answers `not_run`, or with a result
  cell at{};
  log_index act{};
  bool operator==(const withdraw&) const = default;
};

// --- reports, from the node itself ---
// What agents answer to a monitor of an instance that is promoted (OCF); the kernel counts it as such [K2].
inline constexpr std::int32_t exit_running_promoted = 8, exit_failed_promoted = 9;
enum class act_end : std::uint8_t {
  ok,
  failed,  // the agent said so
  not_run, // withdrawn before it began
  stuck,   // time-out and KILL did not end it: counts as a failed stop
};
struct act_done {
  resource_name resource{};
  std::uint32_t ordinal = 0;
  log_index act{};
  act_end end{};
  std::int32_t exit_code = 0;
  std::string note{};                  // the agent's exit reason
  call_details call{};
  bool operator==(const act_done&) const = default;
};
enum class finding : std::uint8_t { not_held, started, promoted, failed };
struct probed { // the inventory: what a session found of one instance
  resource_name resource{};
  std::uint32_t ordinal = 0;
  finding found{};
  std::int32_t exit_code = 0;
  call_details call{};
  bool operator==(const probed&) const = default;
};
struct monitored { // a recurring monitor's answer has changed
  resource_name resource{};
  std::uint32_t ordinal = 0;
  bool healthy = true;
  std::int32_t exit_code = 0;
  std::string note{};
  config::consequence on_fail = config::consequence::usual; // as that monitor's definition says
  call_details call{};
  bool operator==(const monitored&) const = default;
};
// --- notices: instances of a clone with notify = true are told before something is done to one of them, and after it.
// Rounds: all are told (before), what was told of is done (acting), all are told (after), and the next round may begin ---
enum class notice_stage : std::uint8_t { before, acting, after };
struct notified {
  resource_name resource{};
  std::uint32_t ordinal = 0;
  log_index round{};
  notice_stage stage{};
  bool failed = false; // it counts only for the demotion of a lost primary (feature::demotion_notices)
  bool operator==(const notified&) const = default;
};
struct reloaded { // the result of `reload-agent`
  resource_name resource{};
  std::uint32_t ordinal = 0;
  log_index definition{}; // whose parameters the agent was given
  bool ok = true;
  std::int32_t exit_code = 0;
  std::string note{};
  call_details call{};
  bool operator==(const reloaded&) const = default;
};
struct checked { // the health check of an instance that is not ready
  resource_name resource{};
  std::uint32_t ordinal = 0;
  log_index wait{}; // see cluster::check_wait; 0 with `pending`: the node begins a wait
  check_after after{};
  check_result result{};
  std::int32_t exit_code = 0;
  std::string note{};
  config::consequence on_fail = config::consequence::usual; // if a failure counts as that of a monitor
  call_details call{};
  bool operator==(const checked&) const = default;
};
using report_item = std::variant<act_done, probed, monitored, notified, reloaded, checked, replication::report>;
// Null for an item that does not come from a call.
template <class Item>
auto* details_in(Item& item) {
  using result = std::conditional_t<std::is_const_v<Item>, const call_details*, call_details*>;
  return std::visit([]<class One>(One& one) -> result {
    if constexpr (requires { one.call; }) return &one.call;
    else return nullptr;
  }, item);
}
struct report {
  node_name node{};
  session_id session{};
  std::uint64_t number = 0;          // 1, 2, 3 ... within the session [K9]
  std::vector<report_item> items{};
  std::optional<host_status> host{}; // set when it has changed
  // These two: feature::outage_ranges
  log_index confirms{}; // outages::absence::entry: the node has reported all that happened before
  stamp last_contact{}; // of a confirmation: as in node_joined
  bool operator==(const report&) const = default;
};

// --- fencing ---
struct fence_attempt {
  node_name target{};
  log_index boot{};                    // of the target; see member::boot
  node_name executor{};
  session_id session{};                // of the executor
  std::uint32_t level = 1;
  bool operator==(const fence_attempt&) const = default;
};
struct fence_failed {
  node_name target{};
  log_index attempt{};
  std::string note{};
  bool sent_no_off = false; // the executor has called no device to switch anything
  bool operator==(const fence_failed&) const = default;
};
// In an even split, half of the voters fences without a log, so no attempt stands for its `off`. If the split heals
// first, that `off` may still take effect, and the target gets no actions for `late-margin` [K7]. The executor repeats
// this command while its call runs, and once more at the end. Rejected: one command that blocks the target for the
// device's whole `timeout`. If a broken link hides both devices, nothing could start for that long.
struct late_power_off {
  node_name target{};
  bool operator==(const late_power_off&) const = default;
};
struct fence_proof {
  node_name target{};
  log_index boot{};                    // this one and all before it are dead
  config::proof_kind kind{};
  log_index attempt{};                 // power: the open attempt that it ends; else 0
  std::string note{};
  std::uint64_t tested_plugs = 0; // not 0: the node answered until these plugs went off (cluster::level_identity)
  bool operator==(const fence_proof&) const = default;
};

// A node's watchdog is armed, and is fed only while the log takes these (actors/watchdog). So whatever the node
// held by `seen` has ended, or has died with the machine, when `lasts` is over since the stamp of this command.
struct lease {
  node_name node{};
  session_id session{};
  log_index seen{};
  std::chrono::milliseconds lasts{}; // at most max_lease
  bool operator==(const lease&) const = default;
};

// --- attributes: what agents and operators note of a node; promotion scores are such (see actors/cluster/attributes/attributes.hpp) ---
enum class lifetime : std::uint8_t {
  reboot,  // until its node is lost, leaves or starts anew
  forever,
};
struct attribute_item {
  node_name node{}; // empty: of the cluster, and then forever
  lifetime lasts{};
  std::string name{};
  std::optional<std::string> value{}; // unset: it is gone
  bool operator==(const attribute_item&) const = default;
};
struct attributes { // what has changed, of all that one node was told meanwhile
  std::vector<attribute_item> items{};
  bool operator==(const attributes&) const = default;
};

// Gives a secret to the nodes that are entitled to it, and takes it from others (actors/cluster/trust/secret_holders.hpp).
struct secret_copies {
  log_index configuration{};           // compare-and-set
  log_index source{};                  // compare-and-set on the sender's own copy
  std::vector<attribute_item> items{}; // all of the same secret
  bool operator==(const secret_copies&) const = default;
};

// --- configuration ---
// What `troupe restore` sets in the same log entry as the configuration, so that nothing can start in between.
inline constexpr std::size_t max_restored_items = 65'536; // of each list
struct restored_state {
  std::vector<directive> directives{};
  std::vector<attribute_item> attributes{};
  log_index as_of{}; // of the state that the items were chosen for; 0: unconditional
  bool from_backup = false; // the synchronous sets become invalid (feature::positions)
  bool operator==(const restored_state&) const = default;
};
struct config_set {
  log_index replaces{};                // version of the configuration that this one was made from
  config::cluster configuration{};
  std::string note{};                  // why, in the operator's words
  std::vector<resource_name> reloadable{}; // only their reloadable parameters change (actors/cluster/reload.hpp)
  restored_state restored{};
  token_id token{};                    // of a join: the token that authorizes the change
  // Stands for `configuration`, which is empty then, between the ledgers (actors/cluster/ledger/config_patches.hpp).
  std::optional<config::patch> patch{};
  bool operator==(const config_set&) const = default;
};

// From the leader. The other commands of operations are in messages/operations/operation.hpp.
struct operation_advanced {
  log_index id{};
  log_index version{}; // of the operation's record: compare-and-set
  operations::change next{};
  std::optional<config_set> configuration{};
  bool operator==(const operation_advanced&) const = default;
};

// --- rounds of notices; of one resource one at a time ---
struct planned { // what is to be done to its instances, as far as anybody knows when the round begins
  std::vector<placement> starting{}, stopping{}, promoting{}, demoting{}; // roles mean nothing here
  bool operator==(const planned&) const = default;
};
struct notice_begun {
  resource_name resource{};
  config::action operation{}; // which of the four lists is what this round is about
  planned what{};
  bool operator==(const notice_begun&) const = default;
};
struct notice_turned { // to its next stage; after the last one it is over
  resource_name resource{};
  log_index round{};
  notice_stage from{}; // compare-and-set
  bool operator==(const notice_turned&) const = default;
};

// --- the cluster itself ---
struct level_set {
  std::uint32_t level = 1;
  bool operator==(const level_set&) const = default;
};
// Who votes from the next slot on. It stands alone in its slot, whose batch says the same to the consensus
// (consensus::batch::elects): so when this is read it has happened, and nothing can refuse it.
struct voters_elected {
  std::vector<voter> voters{}; // see fault_of
  bool operator==(const voters_elected&) const = default;
};
// What people's clocks show. Commands are stamped with cluster time, which hangs on no calendar.
struct calendar_off {
  node_name node{};
  std::chrono::milliseconds by{}; // ahead of the middle one
  bool operator==(const calendar_off&) const = default;
};
struct calendars {
  std::chrono::milliseconds ahead{}; // of cluster time: the middle one of the voters' calendars
  std::vector<calendar_off> off{};   // whose differ from that by more than a second; by name
  bool operator==(const calendars&) const = default;
};
// The first command of a leader after a time without one.
struct quorum_regained {
  std::chrono::milliseconds missing{};   // how long there was no leader
  std::chrono::milliseconds uncounted{}; // the part of it in which cluster time stood still
  bool is_estimated = false;             // this daemon did not see the begin
  bool was_away = false;                 // the others may have had a leader for longer (feature::outage_ranges)
  bool operator==(const quorum_regained&) const = default;
};
struct tick { // a deadline in the state is due
  bool operator==(const tick&) const = default;
};

using any_body =
    std::variant<node_joined, node_left, detach, suspected, node_lost, config_set, directive, cleanup, assigned, act,
                 withdraw, report, fence_attempt, fence_failed, fence_proof, level_set, tick, attributes, notice_begun,
                 notice_turned, voters_elected, calendars, lease, denied, late_power_off, storage_report, ticket_set,
                 fork_report, alert_progress, evacuation, secret_copies, token_created, token_revoked, node_removal,
                 findings_changed, attribute_delayed, plug_report, operation_requested, operation_cancelled,
                 operation_reported, operation_advanced, address_report, quorum_regained, loss_accepted>;
// A class of its own, so that what copies, moves and compares all kinds is compiled once, in command.cpp, and not in every
// source that touches a command.
struct body : any_body {
  using any_body::any_body;
  TROUPE_DECLARE_SPECIAL_MEMBERS(body);
  bool operator==(const body& other) const;
};

bool is_enrollment(const body& what); // one of the commands of enrollment.hpp
bool concerns_operation(const body& what);

struct command {
  provenance from{};
  body what{};
  bool operator==(const command&) const = default;
};

// A command of a node's daemon, which no operator has requested.
[[nodiscard]] inline command from_node(const node_name& node, body what, reason why = reason::result,
                                       std::vector<log_index> causes = {}) {
  return {{.causes = std::move(causes), .why = why, .by = {node}}, std::move(what)};
}

} // namespace troupe::command
