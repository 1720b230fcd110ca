// What an operator's command and the daemon say to each other over the control socket: one request, one answer, in
// order. Plain values; console_codec.hpp makes bytes of them.
//
// A frame is its size (4 bytes, least significant first) and that many bytes. Both ends may be of different versions:
// the request names its protocol, and a daemon that does not know it says so instead of guessing.
#pragma once

#include "messages/command/command.hpp"
#include "messages/command/directive_origin.hpp"
#include "messages/console/checks.hpp"
#include "messages/console/forecast.hpp"
#include "messages/console/health.hpp"
#include "messages/console/refusal_cause.hpp"
#include "messages/console/settling.hpp"
#include "messages/console/site_confirmation.hpp"
#include "messages/console/wait_reason.hpp"
#include "messages/events/filter.hpp"
#include "messages/events/text.hpp"
#include "messages/findings/finding.hpp"
#include "messages/operations/summary.hpp"
#include "messages/public_limits.hpp"

#include <string>
#include <variant>
#include <vector>

namespace troupe::console {

inline constexpr std::uint32_t protocol = 1;
inline constexpr std::size_t max_request = public_limits::configuration_bytes + 4096; // a command at its limit, and the rest
inline constexpr std::size_t max_answer = 2 * public_limits::configuration_bytes + public_limits::attribute_bytes; // a backup fits
inline constexpr std::size_t max_rows = 4'096;    // of one list in an answer; what was left out is counted
inline constexpr std::size_t max_holder_rows = 32'768; // of a status with status_scope::records
inline constexpr std::size_t all_rows = SIZE_MAX; // for a list that is not sent as it is
inline constexpr std::size_t max_listed = std::size_t{4} << 20; // bytes of attributes in an answer
// Of a list with all attributes. No record of an attribute is encoded in less than 32 bytes.
inline constexpr std::size_t max_all_attributes = (public_limits::attribute_bytes + public_limits::reserve_bytes) / 32;
inline constexpr std::size_t max_history = 1'000; // lines of one answer
inline constexpr std::size_t max_shown = 1024;    // bytes of a free text in an answer; the rest is cut
inline constexpr std::size_t max_noted = 256;     // of a note in a list: max_rows of them fit into an answer

// Appends while there is room; what has none is counted.
template <class Line>
void append(std::vector<Line>& lines, std::uint64_t& left_out, Line line, std::size_t rows = max_rows) {
  if (lines.size() < rows)
    lines.push_back(std::move(line));
  else
    ++left_out;
}

// At most `max` bytes of a valid text, cut between characters; what was cut ends in "...".
std::string cut(std::string text, std::size_t max);
// The same for what an agent said, and for what begins with where it was said: the middle is left out, as the reason
// stands at the end.
std::string shortened(std::string text, std::size_t max);

// --- requests ---
// A part of the status costs only the records that it shows, and waits for no other query. It has no health, and is
// never combined with a forecast or a goal. Daemons up to level 9 always send the whole status.
enum class status_scope : std::uint8_t {
  whole,
  nodes,   // members, voters, fence attempts, and the directives for nodes and for the cluster
  records, // also holders, failures, all directives, and the findings about fence devices
};
struct ask_status {
  bool with_survival = false; // costs one plan for each node
  bool up_to_date = false;    // includes all that was committed before the request; costs a log entry and needs quorum
  std::optional<settle_question> settling{}; // costs one plan; daemons up to level 9 ignore it
  status_scope scope = status_scope::whole;
  std::string resource{}; // limits status_scope::records as in ask_config
  bool operator==(const ask_status&) const = default;
};
struct ask_actors {
  bool operator==(const ask_actors&) const = default;
};
struct ask_history {
  std::uint32_t last = 20; // how many lines, the newest; at most max_history
  event_filter filter{};   // daemons up to level 8 ignore it
  bool only_fencing = false; // the retained fencing entries, without the filter; daemons up to level 9 ignore it
  bool operator==(const ask_history&) const = default;
};
struct init { // form a cluster
  config::cluster configuration{};
  bool operator==(const init&) const = default;
};
// With these, the daemon decides which resources a new configuration reloads, and names any conflict. Daemons up to
// level 9 ignore them.
struct change_terms {
  // The configuration that the new one was made from. The change then conflicts only with changes of the same keys
  // (conf/cluster/rebase.hpp). Unset: it depends on the whole version that it replaces.
  std::optional<config::cluster> basis{};
  bool operator==(const change_terms&) const = default;
};
struct order { // a command for the log; see may_order()
  command::body what{};
  std::optional<change_terms> terms{}; // of a config_set
  bool operator==(const order&) const = default;
};
struct fence { // answered with `ordered`: the attempt, or the proof
  node_name target{};
  std::optional<log_index>
      vouched{};      // an operator knows that this boot of it, and all before it, are dead; unset: attempt
  std::string note{}; // how he knows
  // `target` is a site, and the daemon takes one step. The answer is that for one node, `noted` if no node can be
  // confirmed now, or refusal::nothing_changes when all are fenced.
  std::optional<site_confirmation> site{};
  bool operator==(const fence&) const = default;
};
using change_request = std::variant<order, fence>;
inline constexpr std::size_t max_tried_changes = 256;
struct ask_why { // of a resource or a node
  std::string subject{};
  bool operator==(const ask_why&) const = default;
};
struct ask_plan { // what would be done; what if
  std::optional<config::cluster> configuration{};
  std::vector<node_name> failing{};
  std::vector<node_name> standby{};
  bool settled = false; // the configuration has been applied, its new nodes have joined and all is done: what if then
  std::vector<resource_name> reloadable{}; // as in command::config_set
  std::vector<std::string> failing_sites{}; // each is lost with its nodes and fence devices
  bool after_maintenance = false; // as if the maintenance of the whole cluster had ended
  command::restored_state restored{}; // with `configuration`
  std::optional<change_terms> terms{}; // with `configuration`; they replace `reloadable`
  // A dry run: the daemon handles these as usual, but commits them to a copy of the state. It needs their rights and
  // quorum, and ignores the fields above. Daemons up to level 9 ignore them, and leave plan_answer::tried empty.
  std::vector<change_request> tried{};
  bool only_outcomes = false; // with `tried`: no plan is made
  bool operator==(const ask_plan&) const = default;
};
struct ask_attribute { // from agents, through their commands
  node_name node{};    // empty: of the cluster
  command::lifetime lasts{};
  std::string name{};
  bool operator==(const ask_attribute&) const = default;
};
struct ask_attributes {
  // Without the copies of secrets, and without the limits max_rows and max_listed. Released daemons ignore it.
  bool complete = false;
  bool operator==(const ask_attributes&) const = default;
};
struct ask_config {
  std::optional<log_index> version{}; // one that is kept; unset: the one that is in force
  // The name or clone ID of a resource or group. If set, the active configuration is answered with an excerpt
  // (actors/console/inquiry/excerpt.hpp), which must not be applied. Daemons up to level 9 ignore it.
  std::string resource{};
  bool operator==(const ask_config&) const = default;
};
struct ask_evacuations { // answered with evacuation_list
  bool operator==(const ask_evacuations&) const = default;
};
struct ask_tokens { // answered with token_list
  bool operator==(const ask_tokens&) const = default;
};
struct ask_versions { // the configurations that are kept; answered with version_list
  bool operator==(const ask_versions&) const = default;
};
struct ask_backup { // answered with backup_data
  bool operator==(const ask_backup&) const = default;
};
struct reseal { // a secret that is sealed for this node; answered with attribute_value, unset if it cannot be opened
  std::string name{};
  std::string sealed{};
  public_key recipient{};
  bool operator==(const reseal&) const = default;
};
struct note_attribute { // answered with `noted` when it stands in the log, or will
  command::attribute_item what{};
  duration dampen{}; // how long a change is held back; 0: not at all
  bool operator==(const note_attribute&) const = default;
};
struct leave { // this node's daemon leaves the cluster in order, and ends; answered with `noted`
  bool unless_needed = false; // refused if it is, now that others leave just as well
  bool operator==(const leave&) const = default;
};
struct debug_start { // answered with `ordered`: the start action
  resource_name resource{};
  node_name node{};
  bool trace = false;
  bool operator==(const debug_start&) const = default;
};
struct ask_operations { // answered with operation_list
  log_index id{};       // 0: all
  bool operator==(const ask_operations&) const = default;
};
struct ask_preview { // a dry run; answered with operation_preview
  operations::request what{};
  std::uint64_t run = 0; // see check_question
  bool operator==(const ask_preview&) const = default;
};
// What only a node itself can tell. Whichever is asked takes the question there. Answered with node_facts.
enum class about : std::uint8_t { actors, links, outputs, devices, decisions, check, build };
inline constexpr std::size_t max_subject = 512; // bytes
struct ask_node {
  node_name node{}; // empty: every one that is heard; of decisions the one that is asked
  about what{};
  // actors: the path of one, whose messages are told as they pass; outputs: the resource; decisions: whose
  std::string subject{};
  std::uint64_t since = 0; // messages, or decisions, after this number
  check_question check{};  // of about::check, whose subject is a resource or a device
  bool operator==(const ask_node&) const = default;
};
// Answered again and again, whenever something has changed, until the caller asks something else or hangs up: the
// cluster with node_status and event_list (what is new in the history), a question with its own answer. Who watches the
// cluster also hears `noted` once in each `pulse`, so that he can tell a calm cluster from a daemon that hangs.
inline constexpr duration pulse = std::chrono::seconds{1};
struct watch {
  std::optional<ask_node> node{}; // unset: the cluster
  bool without_survival = false;  // omits the failover forecast; daemons up to level 9 ignore it
  bool operator==(const watch&) const = default;
};
using request = std::variant<ask_status, ask_actors, ask_history, init, order, fence, ask_why, ask_plan, ask_attribute,
                             note_attribute, ask_attributes, ask_config, leave, ask_versions, ask_node, watch,
                             ask_evacuations, ask_tokens, ask_backup, reseal, debug_start, ask_operations, ask_preview>;

// So long the caller waits, as it says itself. An order whose time is over is void, and the caller is told so; before it
// is, it may hear `waiting`. 0: it does not say, and waits until it hangs up.
struct call {
  request what{};
  std::chrono::milliseconds wait{};
  bool read_only = false; // the caller publishes the answer: mask it as for a read-only user
  bool operator==(const call&) const = default;
};

// The command that lifts what an operator has said of this.
std::string lifting(command::directive_kind kind, const std::string& subject);

// What operators may put into the log. All else is said by nodes, on grounds that nobody can type.
bool may_order(const command::body& what);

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
inline constexpr std::size_t max_named_conflicts = 8;
struct ordered { // it stands in the log, applied or refused
  outcome what{};
  std::vector<std::string> conflicts{}; // of a change with terms: what has changed since it was made
  std::optional<log_index> replaced{};  // the version that such a change was merged with
  bool unchanged = false; // it was applied, and the state had all of it already. Daemons up to level 9 never say so
  bool operator==(const ordered&) const = default;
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

struct actor_line {
  std::string path{};
  std::string kind{};
  std::uint64_t waiting = 0;
  std::uint64_t handled = 0;
  std::optional<duration> busy{}; // with its present message, for so long
  bool operator==(const actor_line&) const = default;
};
struct actor_list {
  std::vector<actor_line> actors{};
  std::uint64_t left_out = 0;
  bool operator==(const actor_list&) const = default;
};

// --- what nodes say of themselves ---
struct passed_line { // a message that an actor was sent, or a decision
  std::uint64_t number = 0;
  std::string from{}; // the path of the actor that sent it; empty: nobody can tell
  std::string what{}; // its type; the decision
  duration age{};
  bool operator==(const passed_line&) const = default;
};
struct path_line { // how one node hears another
  node_name from{}, to{};
  bool datagrams = false, stream = false;
  std::optional<duration> round_trip{}; // the middle one of the last; unset: none has come back yet
  std::uint32_t sent = 0, lost = 0;     // of the last
  bool operator==(const path_line&) const = default;
};
struct output_line { // what an agent said when it was last called so
  node_name node{};
  resource_name resource{};
  std::uint32_t ordinal = 0;
  std::string call{}; // "start (act 47)", "monitor"
  duration age{};
  std::int32_t exit_code = 0;
  std::string text{}; // readable, of several lines
  bool operator==(const output_line&) const = default;
};
struct device_line { // a fence device, as a node finds it
  node_name node{};
  device_name device{};
  std::vector<node_name> targets{};
  std::optional<bool> good{};          // by its last rehearsal from there; unset: there was none yet
  std::string trouble{};               // why not
  std::optional<duration> rehearsed{}; // so long ago
  std::string at{};                    // what it is doing now; empty: nothing
  bool operator==(const device_line&) const = default;
};
inline constexpr std::size_t max_build_name = 128; // bytes
struct build_line {
  node_name node{};
  std::string build{}; // as `trouped --version` prints it after the program's name
  bool operator==(const build_line&) const = default;
};
struct node_facts { // of what was asked; by node
  std::vector<node_name> silent{}; // did not answer in time, or are of an older version
  std::vector<actor_line> actors{};
  std::vector<passed_line> passed{}; // oldest first
  std::vector<path_line> paths{};
  std::vector<output_line> outputs{};
  std::vector<device_line> devices{};
  std::uint64_t left_out = 0;
  std::vector<check_line> checks{};
  bool check_pending = false; // ask again
  std::vector<build_line> builds{};
  bool operator==(const node_facts&) const = default;
};

struct event_list {
  std::vector<event> events{}; // oldest first
  std::optional<stamp> searched_from{}; // set if older entries may be missing
  bool operator==(const event_list&) const = default;
};

// --- status: what this node knows, and how it takes part ---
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
  bool given_up = false;   // when the cluster was recovered, and has not come back since
  node_name cut_from{};    // a voter that it reaches only through a third node; of two ends of a link one says so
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
  bool unready = false;                 // it waits for its health check; not sent by daemons up to level 9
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
  duration age{}; // when it was asked
  std::uint32_t failures = 0; // consecutive failed attempts, including earlier ones
  std::string last_error{};
  bool operator==(const attempt_line&) const = default;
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
  std::optional<stamp> again{}; // when it is due: until then its start waits, for its failures
  bool too_many = false;        // more instances run than may
  // If it can run nowhere: a dependency that is down, or an offline node that could run it.
  resource_name needs_resource{};
  node_name needs_node{};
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
  duration age{};        // when it was asked
  bool reachable = true; // its node has joined: its own report may still come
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
  std::string spared{}; // the text of `obstacle`, for clients up to level 8
  std::optional<finding> obstacle{}; // why ordinary fencing does not proceed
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
  std::uint64_t left_out = 0; // lines beyond max_rows
  std::string halted{};       // why this node applies no more commands; empty: it does
  std::vector<finding> findings{}; // from the state
  std::vector<calendar_line> calendars{};
  std::optional<survival> survives{}; // unset: not requested, no quorum, or an older daemon
  std::optional<config::no_quorum_policy> no_quorum{}; // not sent by daemons up to level 8
  std::vector<operations::summary> operations{};       // those that are open or need attention
  bool fails_over_by_lease = false;                    // no failover needs fencing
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
struct refused_line { // what was turned away at the door
  std::string why{};
  std::uint64_t count = 0;
  std::string last_from{};
  std::string last_who{}; // the node that it was taken for, by its own word; empty: nobody can tell
  stamp last{};
  duration age{}; // of the last, when it was asked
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
  std::vector<finding> findings{}; // of this node itself
  std::optional<duration> unled{}; // it hears no leader, for so long; unset: it does
  std::vector<node_name> unproved{}; // its half of the voters needs their deaths; first who needs an operator's word
  std::optional<health_report> health{}; // judged before the lists were cut; not sent by daemons up to level 9
  std::optional<failover_summary> last_failover{}; // only sent with the survival forecast
  std::optional<settle_answer> settling{};         // see ask_status
  bool operator==(const node_status&) const = default;
};

// --- why: how something came to be as it is ---
struct score_line { // what speaks for or against a node
  std::string rule{};
  std::int32_t value = 0;
  bool operator==(const score_line&) const = default;
};
struct node_score {
  node_name node{};
  std::string use{}; // "joined", "standby", "lost" ...
  bool out = false;  // it may not run there
  std::int32_t total = 0;
  std::uint32_t failed_starts = 0;
  bool chosen = false;
  std::vector<score_line> parts{};
  bool operator==(const node_score&) const = default;
};
inline constexpr std::size_t max_score_parts = 64; // of one node
inline constexpr std::size_t max_chain = 64;       // events of one answer
struct explanation {
  std::string subject{};
  std::vector<std::string> now{};       // how it stands, a sentence each
  std::vector<event> chain{};           // newest first; the last ones are the first causes
  std::vector<log_index> forgotten{};   // causes that this node's history does not have any more
  bool longer = false;                  // the chain was cut at max_chain
  std::vector<std::string> placement{}; // a resource: why here and not there; the first line tells the rule
  std::vector<node_score> nodes{};      // the same for programs
  std::vector<wait_line> waits{};
  std::vector<std::string> others{}; // what else waits: a sentence each
  std::optional<stamp> unled{};      // no leader is heard: so old is the state that this rests on
  std::vector<output_line> outputs{}; // of the last failure on each node, newest first; not for read-only users
  bool operator==(const explanation&) const = default;
};

// --- plan: what would change, and what the cluster would do ---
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
  bool fails_over_by_lease = false;      // no failover would need fencing
  std::vector<resource_name> unserved{}; // if `leaderless`: addresses whose lease could not be renewed
  std::vector<ordered> tried{};          // one for each of ask_plan::tried
  bool operator==(const plan_answer&) const = default;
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
  std::optional<version_line> origin{}; // of the active one, without note and changes; not sent up to level 9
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

using answer = std::variant<failed, formed, ordered, actor_list, event_list, node_status, explanation, plan_answer,
                            attribute_value, noted, attribute_list, config_answer, waiting, node_facts, version_list,
                            evacuation_list, token_list, backup_data, operation_list, operation_preview>;

} // namespace troupe::console
