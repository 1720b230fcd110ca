// What the cluster remembers: the records of its state, each under a key of its own type. The log is the source; these
// are its fold. A record changes only through the door (actors/cluster/state.hpp), which gives it a version: the index of the
// command that wrote it.
#pragma once

#include "messages/command/command.hpp"
#include "messages/command/directive_origin.hpp"
#include "messages/command/genesis.hpp"
#include "messages/command/update_records.hpp"
#include "messages/outages/availability_log.hpp"
#include "messages/outages/outage.hpp"

#include <compare>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <type_traits>
#include <variant>
#include <vector>

namespace troupe::cluster {

inline constexpr std::size_t max_dead_boots = 16; // fingerprints kept a member; older ones cannot come back by reboot
inline constexpr std::size_t max_clients = 1024;  // whose last outcome is kept
inline constexpr std::size_t forgotten_clients = 128; // at once, when there are more: those that were silent longest

// --- configuration ---
struct configuration_key {
  auto operator<=>(const configuration_key&) const = default;
};
// How often a resource may be active: in all, and on one node; a plain one once.
struct allowance {
  std::uint32_t max = 1;
  std::uint32_t node_max = 1;
  std::uint32_t promoted_max = 0;
  std::uint32_t promoted_node_max = 0;
  bool operator==(const allowance&) const = default;
};
struct standing { // of a configured resource
  log_index defined_at{}; // when it got its present definition
  allowance may;
  std::optional<log_index> reloadable_from{}; // instances of this definition and later ones reload instead of restarting
  bool operator==(const standing&) const = default;
};
struct configuration {
  config::cluster value;
  std::map<resource_name, standing> resources;
  bool operator==(const configuration&) const = default;
};

// A definition lives as long as the configuration or a holder refers to it: a stop uses the parameters of its start.
struct definition_key {
  resource_name resource;
  log_index defined_at{};
  auto operator<=>(const definition_key&) const = default;
};
using definition = config::resource;

// --- members ---
struct member_key {
  node_name node{};
  auto operator<=>(const member_key&) const = default;
};

struct never_seen { // configured; what was configured at formation may run there, until it joins or is proved dead
  bool operator==(const never_seen&) const = default;
};
struct joined {
  bool operator==(const joined&) const = default;
};
struct detached { // a planned restart; silence counts from `until` on
  stamp until{};
  bool operator==(const detached&) const = default;
};
struct under_suspicion { // beyond the brake [K8]: no acts, no fencing
  stamp since{};
  std::string evidence{};
  bool operator==(const under_suspicion&) const = default;
};
struct lost { // what it holds is unclean until its boot is proved dead or it joins again
  stamp since{};
  std::string evidence{};
  bool braked = false; // it was suspected until its watchdog lease expired, so [K8] still forbids fencing
  bool operator==(const lost&) const = default;
};
struct down { // proved dead
  stamp since{};
  bool operator==(const down&) const = default;
};
struct left { // drained and gone
  stamp since{};
  bool operator==(const left&) const = default;
};
using presence = std::variant<never_seen, joined, detached, under_suspicion, lost, down, left>;

struct member {
  bool configured = true;             // false: removed from the configuration, kept while it may hold something
  machine_id machine;                 // none until it first joins
  boot_id boot_mark;                  // fingerprint of the present boot
  log_index boot{};                     // its number: index of the join that brought it; 0 before the first
  session_id session;                 // the latest; index of its join
  presence here;
  std::optional<log_index> dead_up_to; // boots up to this number are proved dead
  std::vector<boot_id> dead_marks{};    // their fingerprints, newest last, at most max_dead_boots
  std::uint64_t reports = 0;          // number of the last report of this session [K9]
  stamp acts_from{};                  // the gate: no acts before [K7]
  std::uint32_t max_level = 1;
  command::host_status host{};        // as this session has reported it
  bool operator==(const member&) const = default;
};

// Instances of these resources were not yet probed on this boot: they may run there.
struct inventory_key {
  node_name node{};
  auto operator<=>(const inventory_key&) const = default;
};
struct inventory {
  log_index boot{};
  std::vector<resource_name> pending{}; // sorted, not empty
  bool operator==(const inventory&) const = default;
};

// --- holders: where an instance may be active ---
struct holder_key {
  resource_name resource;
  std::uint32_t ordinal = 0;
  node_name node{};
  log_index boot{};
  auto operator<=>(const holder_key&) const = default;
};

struct starting { // may run already
  // It comes from another node, where it runs until it is here: both hold it, and no third.
  bool arriving = false;
  bool operator==(const starting&) const = default;
};
struct check_wait {
  log_index id{}; // the command that began the wait
  command::check_after after{};
  std::string error{}; // of the first attempt that failed
  bool operator==(const check_wait&) const = default;
};
struct running {
  bool healthy = true;                // by its monitors
  std::int32_t exit_code = 0;
  bool to_demote = false; // it has failed as the promoted one, and is to run on unpromoted
  std::optional<check_wait> unready{}; // its health check has not passed yet
  bool operator==(const running&) const = default;
};
struct failed { // its start, promote or demote failed, or its probe found it so: it has to be stopped
  std::int32_t exit_code = 0;
  bool demote = false; // its demote failed: it may still be promoted, and only a stop is left
  bool operator==(const failed&) const = default;
};
struct stop_failed { // only a proof of death, or a later good stop, helps
  std::int32_t exit_code = 0;
  bool stuck = false;
  // Fence or block: that is what its definition wants when it fails, and nobody tries to stop it before a cleanup.
  config::consequence instead = config::consequence::usual;
  std::uint32_t retries = 0; // automatic stops that have failed since the first one
  bool operator==(const stop_failed&) const = default;
};
struct unknown { // left over from a boot or session that nobody could ask
  bool operator==(const unknown&) const = default;
};
using phase = std::variant<starting, running, failed, stop_failed, unknown>;

struct open_act {
  log_index id{};
  config::action action{};
  bool withdrawn = false;
  stamp since{}; // for people, and for who waits for its report: nothing in the kernel ends an act by time [K3]
  command::debug_mode debug{};
  bool operator==(const open_act&) const = default;
};

// What the agent of an instance was told until a change removed its resource, made it another service, or took away
// `clone`, `promotable` or `notify`. It is told the same until the instance has stopped (feature::retired_settings).
struct retired_settings {
  log_index version{}; // the configuration before that change
  allowance may;
  bool notify = false;
  bool operator==(const retired_settings&) const = default;
};

struct holder {
  phase now;
  config::role role = config::role::started; // promoted: may be promoted
  std::optional<open_act> open;              // [K3]
  log_index definition{};                      // under which it was started
  // A look found it on this boot, and the cluster had not started it there: systemd did, or an operator, or nobody can
  // tell.
  bool found = false;
  bool doubtful = false; // and that look had failed: nobody has seen it run there.
  bool debug = false;    // started by `troupe debug-start`, and not in regular use
  std::optional<retired_settings> retired{};
  bool operator==(const holder&) const = default;
};

// --- decisions and acts ---
struct assignment_key {
  resource_name resource;
  auto operator<=>(const assignment_key&) const = default;
};
struct assignment {
  std::vector<command::placement> places{};
  stamp unplaced_at{}; // when it lost its last place; 0 while it has one (feature::start_probes)
  std::optional<outages::cause> why{}; // see command::assignment
  bool operator==(const assignment&) const = default;
};

// The first time since a cleanup that the resource was found on one node too many (feature::double_run_records).
struct double_run_key {
  resource_name resource;
  auto operator<=>(const double_run_key&) const = default;
};
struct double_run {
  node_name found_on{};
  std::vector<node_name> also_on{}; // sorted
  bool operator==(const double_run&) const = default;
};

struct attempt_key { // the newest attempt on this target
  node_name target{};
  auto operator<=>(const attempt_key&) const = default;
};
struct attempt {
  log_index id{};
  log_index boot{};
  node_name executor{};
  session_id session;
  std::uint32_t level = 1;
  stamp opened_at{};
  enum class end : std::uint8_t { open, proved, failed, executor_lost } ended = end::open;
  std::string note{};
  bool by_operator = false; // proved: an operator confirmed that it is off; failed: an operator cancelled it
  std::uint32_t failures = 0; // consecutive failed attempts, including this one
  std::string last_error{};   // of the latest of them
  bool tests_plugs = false;   // an operator fences an online node again to test its distrusted plugs
  stamp gate_without_off{};   // once closed: the gate, should it turn out that no `off` was sent; 0: unset
  bool is_test = false;       // only a fence test has asked for it (level 13)
  bool operator==(const attempt&) const = default;
};

// --- what a node answers for by its watchdog, as it last said; gone with its session ---
struct lease_key {
  node_name node{};
  auto operator<=>(const lease_key&) const = default;
};
struct lease {
  session_id session;
  log_index seen{}; // for what it held by then
  stamp renewed{};
  std::chrono::milliseconds lasts{};
  bool operator==(const lease&) const = default;
};

struct failure_key {
  resource_name resource;
  node_name node{};
  auto operator<=>(const failure_key&) const = default;
};
inline constexpr std::uint32_t max_in_a_row = 65535; // of failed starts, of failed promotes: more are not counted
enum class failed_operation : std::uint8_t { unknown, start, stop, promote, demote, monitor, probe, reload };
struct failures {
  std::uint32_t count = 0;
  stamp last{};
  std::int32_t exit_code = 0;
  std::string note{};
  std::uint32_t failed_starts = 0; // since the last one that succeeded here
  // When the node was last proved dead with this: as it could not be stopped there, or had failed and was to be. Unset:
  // it did not, or it has started there since.
  std::optional<std::chrono::sys_seconds> died_with_it{};
  std::uint32_t failed_promotes = 0; // since the last one that succeeded here; also after a start that did
  std::uint32_t bygone = 0;          // of `count`: it has been well for a while after these
  failed_operation operation{};      // of the last failure
  std::string output{};              // of its agent call
  bool unrecovered = false;          // the resource has not been healthy since
  std::uint32_t lost_starts = 0;     // of `count`: the node was lost during a start
  bool shared_loss = false;          // the latest of those losses also counted for another resource
  [[nodiscard]] std::uint32_t in_a_row() const { return count - bygone; }
  bool operator==(const failures&) const = default;
};

struct directive_key {
  command::directive_kind kind{};
  std::string subject{};
  node_name node{}; // of a ban
  auto operator<=>(const directive_key&) const = default;
};
struct directive {
  config::role role{};
  node_name to{};
  std::string owner{};
  std::string note{};
  std::optional<stamp> expires{};
  std::string ticket{}; // maintenance, in a record without an origin: the ticket whose revocation caused it
  std::optional<command::restart_progress> restart{};
  std::optional<command::rolling_progress> rolling{};
  command::directive_origin origin{};
  std::vector<directive> other_claims{}; // see actors/cluster/requests/directive_claims.hpp; these have none themselves
  std::optional<stamp> test_from{};      // fence: it is a test, and the node is drained until this time at most
  bool operator==(const directive&) const = default;
};

// --- attributes ---
struct attribute_key {
  node_name node{}; // empty: of the cluster
  command::lifetime lasts{};
  std::string name{};
  auto operator<=>(const attribute_key&) const = default;
};
struct attribute {
  std::string value{};
  bool operator==(const attribute&) const = default;
};

// --- notices: the open round of a resource ---
struct notices_key {
  resource_name resource;
  auto operator<=>(const notices_key&) const = default;
};
struct notices {
  log_index id{}; // the command that began it
  config::action operation{};
  command::planned what{};
  std::vector<command::placement> active{}; // where it ran when the round began, with the roles of then
  command::notice_stage stage{};
  std::map<node_name, session_id> asked{}; // who has still to be told in this stage, in this session
  bool of_lost_primary = false;            // the round announces a demotion that no agent has carried out
  bool operator==(const notices&) const = default;
};

// --- whose instances went with their node: a proof of its death has freed them. The others of a clone with
// notices are told of it as of a stop; then the record goes ---
struct untold_key {
  resource_name resource;
  auto operator<=>(const untold_key&) const = default;
};
struct untold {
  std::vector<node_name> gone{}; // sorted
  // feature::demotion_notices; both sorted
  std::vector<node_name> primaries{}; // their demotion is still to be announced
  std::vector<node_name> failed{};    // the notification of that demotion has failed on these nodes
  std::uint32_t attempts = 0;         // finished rounds of that notification
  stamp retry_at{};
  bool operator==(const untold&) const = default;
};

// --- a primary was demoted for a promotion that is still to come. The notices of that promotion name it as the
// primary that was: by this an agent tells a recovery in place, or a planned move, from the loss of a primary ---
struct succession_key {
  resource_name resource;
  auto operator<=>(const succession_key&) const = default;
};
struct succession {
  command::planned what{}; // as the round of the demotion had it
  bool operator==(const succession&) const = default;
};

// --- what people's clocks show, as a leader last found them; no record: cluster time is theirs ---
struct calendars_key {
  auto operator<=>(const calendars_key&) const = default;
};
using calendars = command::calendars;

// Earlier values of calendars::ahead. Cluster time stands still while all nodes are off, so the
// offset grows at each cold start. A past moment keeps its date only if it is converted with the offset of its time.
inline constexpr std::size_t max_clock_periods = 512; // the oldest is dropped
struct clock_history_key {
  auto operator<=>(const clock_history_key&) const = default;
};
struct clock_period {
  stamp until{}; // cluster time, inclusive
  std::chrono::milliseconds ahead{};
  bool operator==(const clock_period&) const = default;
};
struct clock_history {
  std::vector<clock_period> periods{}; // oldest first
  bool operator==(const clock_history&) const = default;
};

// --- configurations that are or were in force. No rule reads them: they are for who wants one back ---
inline constexpr std::size_t max_kept_versions = 20;
inline constexpr std::size_t max_kept_bytes = std::size_t{4} << 20; // of old ones, roughly; the newest of them stays
struct kept_version_key {
  log_index version{};
  auto operator<=>(const kept_version_key&) const = default;
};
struct kept_version {
  std::shared_ptr<const config::cluster> what{}; // unset: it is in force
  std::optional<stamp> at{};                     // cluster time; unset: it was applied before anybody noted it
  node_name node{};
  std::string user{};
  std::string note{};
  std::vector<command::directive> removed_requests{}; // see actors/cluster/requests/removed_requests.hpp
  bool operator==(const kept_version& other) const {
    bool same = what == other.what || (what && other.what && *what == *other.what);
    return same && at == other.at && node == other.node && user == other.user && note == other.note &&
           removed_requests == other.removed_requests;
  }
};

// --- what alerts have yet to tell: see kept_news.hpp ---
struct news_key {
  log_index at{};
  auto operator<=>(const news_key&) const = default;
};
struct kept_news {
  config::alert_event kind{};
  byte_buffer what{};                    // the command, encoded: with people's date, and only the items that are news
  std::vector<config::action> actions{}; // of the acts whose ends it reports, in their order
  bool after_gap = false;                // older ones were dropped untold
  bool rests = false;                    // it tells of a loss after which its node does (rests_until)
  byte_buffer effects{};                 // an encoded outages::news, if the command has any
  bool operator==(const kept_news&) const = default;
};

// --- the cluster itself ---
struct client_key {
  client_id client;
  auto operator<=>(const client_key&) const = default;
};
struct last_answer {
  std::uint64_t sequence = 0;
  outcome answer;
  bool operator==(const last_answer&) const = default;
};

struct loss {
  node_name node{};
  stamp at{};
  bool operator==(const loss&) const = default;
};
struct operator_change {
  log_index at{};
  std::uint64_t fingerprint = 0; // tells it from another command with this index in a forked log
  bool operator==(const operator_change&) const = default;
};
struct charter_key {
  auto operator<=>(const charter_key&) const = default;
};
struct charter { // what makes it this cluster
  lineage_id lineage;
  std::uint32_t level = 1;
  std::vector<voter> voters{};          // sorted
  std::vector<loss> recent_losses{};    // within the brake's window [K8]
  operator_change last_change{};        // the latest one with a lasting effect
  bool operator==(const charter&) const = default;
};

// Every kind of record, with its key, in the order in which a snapshot has them. Tables, changes and the door follow
// from this list; a new kind needs its bytes beside it (record_codec.hpp).
#define TROUPE_RECORDS(each)                                                                                           \
  each(configuration_key, configuration) each(definition_key, definition) each(member_key, member)                     \
  each(inventory_key, inventory) each(holder_key, holder) each(assignment_key, assignment) each(attempt_key, attempt)  \
  each(failure_key, failures) each(directive_key, directive) each(client_key, last_answer) each(charter_key, charter)  \
  each(attribute_key, attribute) each(notices_key, notices) each(calendars_key, calendars) each(lease_key, lease)      \
  each(untold_key, untold) each(kept_version_key, kept_version) each(news_key, kept_news) \
  each(succession_key, succession) each(storage_key, storage_record) each(ticket_key, ticket_record)                   \
  each(fork_key, fork_record) each(alert_progress_key, command::alert_position) each(cleanup_key, last_cleanup)        \
  each(recovery_key, recovery_record) each(clock_history_key, clock_history) each(evacuation_key, command::evacuation) \
  each(token_key, token_record) each(findings_key, findings_record) each(delayed_key, command::delayed_value) \
  each(plug_key, plug_record) each(operation_key, operations::record) \
  each(address_lease_key, address::lease_record) each(tracking_key, address::tracking_results) \
  each(outage_key, outages::record) each(availability_key, outages::availability) each(absence_key, outages::absence) \
  each(former_findings_key, former_findings) each(quorum_gap_key, outages::quorum_gap) \
  each(sync_set_key, replication::sync_set) each(replica_scores_key, replication::replica_scores) \
  each(double_run_key, double_run) each(steady_clock_key, outages::steady_clock) \
  each(availability_log_key, outages::availability_log) each(incident_key, incident)

template <class Key>
struct record_of;
#define TROUPE_RECORD_OF(key, record) template <> struct record_of<key> { using type = record; };
TROUPE_RECORDS(TROUPE_RECORD_OF)
#undef TROUPE_RECORD_OF
template <class Key>
using record_of_t = typename record_of<Key>::type;

// Whole<Part<configuration_key>, Part<definition_key> ...>
template <template <class...> class Whole, template <class> class Part, class Unused, class... Keys>
using of_keys = Whole<Part<Keys>...>;
#define TROUPE_AND_KEY(key, record) , key
template <template <class...> class Whole, template <class> class Part>
using of_all_records = of_keys<Whole, Part, void TROUPE_RECORDS(TROUPE_AND_KEY)>;
#undef TROUPE_AND_KEY

// Records that only tell people what has happened. No plan reads them, and they do not count for the size of the state.
template <class Key>
inline constexpr bool is_account_key =
    std::is_same_v<Key, news_key> || std::is_same_v<Key, outage_key> || std::is_same_v<Key, availability_key> ||
    std::is_same_v<Key, absence_key> || std::is_same_v<Key, former_findings_key> || std::is_same_v<Key, quorum_gap_key> ||
    std::is_same_v<Key, steady_clock_key> || std::is_same_v<Key, availability_log_key> || std::is_same_v<Key, incident_key>;

using record_key = of_all_records<std::variant, std::type_identity_t>;

} // namespace troupe::cluster
