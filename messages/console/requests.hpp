// The requests of the console protocol.
#pragma once

#include "messages/command/command.hpp"
#include "messages/console/checks.hpp"
#include "messages/console/limits.hpp"
#include "messages/console/settling.hpp"
#include "messages/console/site_confirmation.hpp"
#include "messages/events/filter.hpp"
#include "messages/operations/summary.hpp"
#include "messages/types/compiled_once.hpp"

#include <string>
#include <variant>
#include <vector>

namespace troupe::console {

// A part of the status costs only the records that it shows, and waits for no other query. It has no health, and is
// never combined with a forecast or a goal.
enum class status_scope : std::uint8_t {
  whole,
  nodes,   // members, voters, fence attempts, and the directives for nodes and for the cluster
  records, // also holders, failures, all directives, and the findings about fence devices
};
struct ask_status {
  bool with_survival = false; // costs one plan for each node
  bool up_to_date = false;    // includes all that was committed before the request; costs a log entry and needs quorum
  std::optional<settle_question> settling{}; // costs one plan
  status_scope scope = status_scope::whole;
  std::string resource{};               // limits status_scope::records as in ask_config
  std::optional<failure_tally> tally{}; // with `settling`
  std::string caller{}; // the resource whose agent asks; the answer has the settings of its instance on this node
  bool operator==(const ask_status&) const = default;
};
struct ask_actors {
  bool operator==(const ask_actors&) const = default;
};
struct ask_history {
  std::uint32_t last = 20; // how many lines, the newest; at most max_history
  event_filter filter{};
  bool only_fencing = false;    // the retained fencing entries, without the filter
  bool of_outages = false;      // answered with the whole outage_list instead
  bool of_availability = false; // with `of_outages`: its report, for the subjects and the period of the filter
  bool operator==(const ask_history&) const = default;
};
struct init { // form a cluster
  config::cluster configuration{};
  bool operator==(const init&) const = default;
};
// With these, the daemon decides which resources a new configuration reloads, and names any conflict.
struct change_terms {
  // The configuration that the new one was made from. The change then conflicts only with changes of the same keys
  // (conf/cluster/rebase.hpp). Unset: it depends on the whole version that it replaces.
  std::optional<config::cluster> basis{};
  bool operator==(const change_terms&) const = default;
};
// With these, the daemon completes and checks a directive (actors/console/service/request_review.hpp).
struct review_terms {
  bool is_incomplete = false; // the daemon chooses the node of a move or ban, or the role of a start
  bool with_baseline = false; // the caller will wait for the result
  bool operator==(const review_terms&) const = default;
};
struct order { // a command for the log; see may_order()
  command::body what{};
  std::optional<change_terms> terms{};  // of a config_set
  std::optional<review_terms> review{}; // of a directive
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
  command::fence_mode mode{}; // applies only if the node is online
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
  std::vector<resource_name> reloadable{};  // as in command::config_set
  std::vector<std::string> failing_sites{}; // each is lost with its nodes and fence devices
  bool after_maintenance = false;           // as if the maintenance of the whole cluster had ended
  command::restored_state restored{};       // with `configuration`
  std::optional<change_terms> terms{};      // with `configuration`; they replace `reloadable`
  // A dry run: the daemon handles these as usual, but commits them to a copy of the state. It needs their rights and
  // quorum, and ignores the fields above.
  std::vector<change_request> tried{};
  bool only_outcomes = false; // with `tried`: no plan is made
  bool with_effects = false;  // of the loss; costs a second plan
  bool cut_off = false;       // with `with_effects`: the failing nodes have only lost their network
  bool operator==(const ask_plan&) const = default;
};
struct ask_attribute { // from agents, through their commands
  node_name node{};    // empty: of the cluster
  command::lifetime lasts{};
  std::string name{};
  bool operator==(const ask_attribute&) const = default;
};
struct ask_attributes {
  // Without the copies of secrets, and without the limits max_rows and max_listed.
  bool complete = false;
  bool operator==(const ask_attributes&) const = default;
};
struct ask_config {
  std::optional<log_index> version{}; // one that is kept; unset: the one that is in force
  // The name or clone ID of a resource or group. If set, the active configuration is answered with an excerpt
  // (actors/console/inquiry/excerpt.hpp), which must not be applied.
  std::string resource{};
  std::string caller{}; // the resource whose agent asks; the answer has the settings of its instance on this node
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
struct leave {                // this node's daemon leaves the cluster in order, and ends; answered with `noted`
  bool unless_needed = false; // refused if it is, now that others leave just as well
  bool operator==(const leave&) const = default;
};
struct debug_start { // answered with `ordered`: the start action
  resource_name resource{};
  node_name node{};
  bool trace = false;
  bool operator==(const debug_start&) const = default;
};
// `troupe address stand-in`, for the answering node. It needs no quorum, and is answered with `noted`.
struct override_stand_in {
  resource_name resource{};
  bool serves = false;
  bool dry_run = false;
  bool operator==(const override_stand_in&) const = default;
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
  bool without_survival = false;  // omits the failover forecast
  bool operator==(const watch&) const = default;
};
using any_request =
    std::variant<ask_status, ask_actors, ask_history, init, order, fence, ask_why, ask_plan, ask_attribute,
                 note_attribute, ask_attributes, ask_config, leave, ask_versions, ask_node, watch, ask_evacuations,
                 ask_tokens, ask_backup, reseal, debug_start, ask_operations, ask_preview, override_stand_in>;
struct request : any_request {
  using any_request::any_request;
  TROUPE_DECLARE_SPECIAL_MEMBERS(request);
};

// So long the caller waits, as it says itself. An order whose time is over is void, and the caller is told so; before
// it is, it may hear `waiting`. 0: it does not say, and waits until it hangs up.
struct call {
  request what{};
  std::chrono::milliseconds wait{};
  bool read_only = false;                 // the caller publishes the answer: mask it as for a read-only user
  std::optional<std::string> api_token{}; // replaces the credentials of the socket, for the rest of the connection
  bool operator==(const call&) const = default;
};

// The command that lifts what an operator has said of this.
std::string lifting(command::directive_kind kind, const std::string& subject);

// What operators may put into the log. All else is said by nodes, on grounds that nobody can type.
bool may_order(const command::body& what);

} // namespace troupe::console
