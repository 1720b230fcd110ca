// Every question to the daemon and every answer, field by field (wire_fields.hpp), as schema/console.capnp names them.
#include "messages/console/console_fields.hpp"

#include "messages/command/command_codec.hpp"
#include "messages/command/directive_owners.hpp"
#include "messages/command/procedures_wire.hpp"
#include "messages/command/released_notes.hpp"
#include "messages/config/config_codec.hpp"
#include "messages/console/bound_fields.hpp"
#include "messages/events/event_fields.hpp"
#include "messages/findings/kinds.hpp"
#include "messages/operations/codec.hpp"
#include "messages/packed.hpp"

#include <utility>
#include <variant>

// Beside wire_fields, which finds them so.
namespace troupe {

static reason last_of(wire_fields&, reason) {
  return reason::formation;
}
static refusal last_of(wire_fields&, refusal) {
  return last_refusal;
}
static config::role last_of(wire_fields&, config::role) {
  return config::role::promoted;
}
static config::action last_of(wire_fields&, config::action) {
  return config::action::demote;
}
static config::fencing_policy last_of(wire_fields&, config::fencing_policy) {
  return config::fencing_policy::off;
}
static config::no_quorum_policy last_of(wire_fields&, config::no_quorum_policy) {
  return config::no_quorum_policy::freeze;
}
static command::directive_kind last_of(wire_fields&, command::directive_kind) {
  return command::last_directive;
}
static command::origin_kind last_of(wire_fields&, command::origin_kind) {
  return command::last_origin_kind;
}
static command::evacuation_state last_of(wire_fields&, command::evacuation_state) {
  return command::evacuation_state::cleared;
}
static void fields(wire_fields& w, command::restart_progress& x) {
  if (w.reads())
    x = procedures_wire::read(w.in<wire::command::RestartProgress>());
  else
    procedures_wire::write(w.out<wire::command::RestartProgress>(), x);
}
static void fields(wire_fields& w, command::rolling_progress& x) {
  if (w.reads())
    x = procedures_wire::read(w.in<wire::command::RollingProgress>());
  else
    procedures_wire::write(w.out<wire::command::RollingProgress>(), x);
}
static void fields(wire_fields& w, command::evacuation& x) {
  w("node", x.node);
  w("fenced", x.fenced);
  w("state", x.state);
  w("problem", x.problem);
}
static command::node_role last_of(wire_fields&, command::node_role) {
  return command::node_role::light;
}
static command::token_state last_of(wire_fields&, command::token_state) {
  return command::token_state::used;
}
static void fields(wire_fields& w, command::token_grant& x) {
  w("role", x.role);
  w("node", x.node);
  w("maxUses", x.max_uses);
}
static console::about last_of(wire_fields&, console::about) {
  return console::about::build;
}
static console::check_task last_of(wire_fields&, console::check_task) {
  return console::check_task::start_result;
}
static console::check_kind last_of(wire_fields&, console::check_kind) {
  return console::check_kind::command;
}
static console::check_result last_of(wire_fields&, console::check_result) {
  return console::check_result::failed;
}
static console::status_scope last_of(wire_fields&, console::status_scope) {
  return console::status_scope::records;
}
static console::part last_of(wire_fields&, console::part) {
  return console::part::leader;
}
static console::standing last_of(wire_fields&, console::standing) {
  return console::standing::learner;
}
static console::presence last_of(wire_fields&, console::presence) {
  return console::presence::left;
}
static console::phase last_of(wire_fields&, console::phase) {
  return console::phase::unknown;
}
static console::severity last_of(wire_fields&, console::severity) {
  return console::severity::remark;
}
static console::urgency last_of(wire_fields&, console::urgency) {
  return console::urgency::notice;
}
static console::service_state last_of(wire_fields&, console::service_state) {
  return console::service_state::not_promoted;
}
static console::change_kind last_of(wire_fields&, console::change_kind) {
  return console::change_kind::changed;
}

// --- what has a codec of its own ---

static void fields(wire_fields& w, command::attribute_item& x) {
  if (w.reads())
    x = attribute_from(w.in<wire::command::AttributeItem>());
  else
    fill_attribute(w.out<wire::command::AttributeItem>(), x);
}
static void fields(wire_fields& w, command::restored_state& x) {
  if (w.reads())
    x = command::restored_from(w.in<wire::command::RestoredState>());
  else
    command::fill_restored(w.out<wire::command::RestoredState>(), x);
}
static void fields(wire_fields& w, command::directive_origin& x) {
  w("kind", x.kind);
  w("name", x.name, command::max_note);
  w("operation", x.operation);
}
static void fields(wire_fields& w, command::placement& x) {
  w("node", x.node);
  w("ordinal", x.ordinal);
  w("role", x.role);
}
static void fields(wire_fields& w, outcome& x) {
  w("index", x.index);
  w("refused", x.refused);
}

} // namespace troupe

namespace troupe::console {

// --- questions ---

static void fields(wire_fields& w, fence& x) {
  w("target", x.target);
  w.maybe("isVouched", "vouched", x.vouched);
  w("note", x.note, command::max_note);
  w.maybe("hasSite", "site", x.site);
}
static void fields(wire_fields& w, change_terms& x) {
  w.maybe("hasBasis", "basis", x.basis);
}
static void fields(wire_fields& w, change_request& x);
static void fields(wire_fields& w, ask_plan& x) {
  w.maybe("hasConfiguration", "configuration", x.configuration);
  w("failing", x.failing, config::max_nodes);
  w("failingSites", x.failing_sites, config::max_nodes);
  w("standby", x.standby, config::max_nodes);
  w("afterMaintenance", x.after_maintenance);
  w("restored", x.restored);
  w("reloadable", x.reloadable, config::max_resources);
  if (w.reads() || !x.tried.empty()) w("tried", x.tried, max_tried_changes);
  w("onlyOutcomes", x.only_outcomes);
}
static void fields(wire_fields& w, ask_node& x) {
  w("node", x.node);
  w("about", x.what);
  w("subject", x.subject, max_subject);
  w("since", x.since);
  w("checkTask", x.check.task);
  w("checkRun", x.check.run);
  w("checkEntry", x.check.entry);
}
template <class Value>
static void embedded(wire_fields& w, const char* name, Value& x) {
  auto bytes = w.reads() ? byte_buffer{} : operations::to_bytes(x);
  w(name, bytes);
  if (w.reads()) x = operations::from_bytes<Value>(bytes);
}
// An item that only a newer version can read is left out, so that the rest of the answer stays usable.
template <class Value>
static void embedded_list(wire_fields& w, const char* name, std::vector<Value>& items) {
  std::vector<byte_buffer> all;
  for (const auto& item : items) all.push_back(operations::to_bytes(item));
  if (w.reads() || !all.empty()) w(name, all);
  if (!w.reads()) return;
  for (const auto& bytes : all) {
    try {
      items.push_back(operations::from_bytes<Value>(bytes));
    } catch (const malformed&) {
      continue;
    }
  }
}
static void fields(wire_fields& w, ask_preview& x) {
  embedded(w, "what", x.what);
  w("run", x.run);
}
static void fields(wire_fields& w, debug_start& x) {
  w("resource", x.resource);
  w("node", x.node);
  w("trace", x.trace);
}
static void fields(wire_fields& w, reseal& x) {
  w("name", x.name, command::max_attribute_name);
  w("sealed", x.sealed, command::max_attribute_value);
  w("recipient", x.recipient);
}
static void fields(wire_fields& w, ask_attribute& x) {
  command::attribute_item item{x.node, x.lasts, x.name, std::nullopt};
  troupe::fields(w, item);
  if (w.reads()) x = {item.node, item.lasts, item.name};
}

static bool is(wire_fields& w, ask_status& x) {
  w("withSurvival", x.with_survival);
  w("upToDate", x.up_to_date);
  w.maybe("hasSettling", "settling", x.settling);
  w("scope", x.scope);
  if (w.reads() || !x.resource.empty()) w("resource", x.resource, max_subject);
  return w.member("status");
}
static bool is(wire_fields& w, ask_actors&) {
  return w.member("actors");
}
static bool is(wire_fields& w, ask_attributes& x) {
  w("complete", x.complete);
  return w.member("attributes");
}
static bool is(wire_fields& w, ask_tokens&) {
  return w.member("tokens");
}
static bool is(wire_fields& w, ask_evacuations&) {
  return w.member("evacuations");
}
static bool is(wire_fields& w, ask_backup&) {
  return w.member("backup");
}
static bool is(wire_fields& w, reseal& x) {
  return w.member("reseal", x);
}
static bool is(wire_fields& w, ask_versions&) {
  return w.member("versions");
}
static bool is(wire_fields& w, ask_history& x) {
  w("subjects", x.filter.subjects);
  w.maybe("hasSince", "since", x.filter.since);
  w("onlyFencing", x.only_fencing);
  return w.member("history", x.last);
}
static bool is(wire_fields& w, init& x) {
  return w.member("init", x.configuration);
}
static bool is(wire_fields& w, fence& x) {
  return w.member("fence", x);
}
static bool is(wire_fields& w, ask_why& x) {
  return w.member("why", x.subject, config::max_name);
}
static bool is(wire_fields& w, ask_plan& x) {
  w("settled", x.settled);
  if (!w.member("plan", x)) return false;
  w.maybe("hasTerms", "terms", x.terms);
  return true;
}
static bool is(wire_fields& w, ask_attribute& x) {
  return w.member("askAttribute", x);
}
static bool is(wire_fields& w, note_attribute& x) {
  w("dampen", x.dampen);
  return w.member("noteAttribute", x.what);
}
static bool is(wire_fields& w, ask_config& x) {
  if (w.reads() || !x.resource.empty()) w("resource", x.resource, max_subject);
  return w.member("configOf", x.version) || w.member("config");
}
static bool is(wire_fields& w, ask_node& x) {
  return w.member("node", x);
}
static bool is(wire_fields& w, debug_start& x) {
  return w.member("debugStart", x);
}
static bool is(wire_fields& w, ask_operations& x) {
  return w.member("operations", x.id);
}
static bool is(wire_fields& w, ask_preview& x) {
  return w.member("previewOperation", x);
}
static bool is(wire_fields& w, watch& x) {
  w("withoutSurvival", x.without_survival);
  return w.member("watchNode", x.node) || w.member("watchCluster");
}
static bool is(wire_fields& w, leave& x) {
  w("unlessNeeded", x.unless_needed);
  return w.member("leave");
}
static bool is(wire_fields& w, order& x) {
  auto bytes = w.reads() ? byte_buffer{} : command::encode_compatible(x.what);
  if (!w.member("order", bytes)) return false;
  w.maybe("hasTerms", "terms", x.terms);
  if (!w.reads()) return true;
  auto read = command::decode(bytes);
  if (!read) throw malformed{read.error().text};
  if (!may_order(read->what)) throw malformed{"a command that only a node may give"};
  x.what = std::move(read->what);
  return true;
}

// --- forecasts ---

template <class Enum>
static Enum enum_named(const std::string& word) {
  std::uint8_t i = 0;
  while (Enum{i} != Enum::unknown && name_of(Enum{i}) != word) ++i;
  return Enum{i};
}
template <class Enum>
static void as_word(wire_fields& w, const char* field, Enum& x) {
  std::string word(name_of(x));
  w(field, word, config::max_name);
  if (w.reads()) x = enum_named<Enum>(word);
}

static void fields(wire_fields& w, failover_obstacle& x) {
  as_word(w, "kind", x.kind);
  w("node", x.node);
  w("device", x.device);
  w("directiveSubject", x.directive_subject, config::max_name);
  w("lost", x.lost);
  w("resources", x.resources, max_obstacle_resources);
  w("lostSites", x.lost_sites, config::max_nodes);
  w("more", x.more);
}
static void fields(wire_fields& w, site_survival& x) {
  w("site", x.site, config::max_name);
  w.maybe("hasObstacle", "obstacle", x.obstacle);
}
static void fields(wire_fields& w, survival& x) {
  w("toleratedLosses", x.tolerated_losses);
  w("sites", x.sites, config::max_nodes);
  w.maybe("hasObstacle", "obstacle", x.obstacle);
}
static void fields(wire_fields& w, dead_address& x) {
  w("node", x.node);
  w("network", x.network);
}

// --- status ---

static void fields(wire_fields& w, finding& x) {
  w("severity", x.how);
  w("what", x.what);
  w("wayOut", x.way_out);
  std::string kind(entry_of(x.kind).name);
  w("kind", kind);
  if (w.reads()) x.kind = finding_kind_named(kind);
  w("node", x.node);
  w("resource", x.resource);
  w("device", x.device);
  w("name", x.name);
  w("nodes", x.nodes, max_finding_subjects);
  w("resources", x.resources, max_finding_subjects);
  w("moreResources", x.more_resources);
  w.maybe("hasAction", "action", x.action);
  w("count", x.count);
  w("votesNeeded", x.votes_needed);
  w("votesTotal", x.votes_total);
  w.maybe("hasExitCode", "exitCode", x.exit_code);
  w("result", x.result);
  w.maybe("hasTime", "time", x.time);
  w("cause", x.cause);
  w("impact", x.impact);
  w("nextCommand", x.next_command);
}
static void fields(wire_fields& w, member_line& x) {
  w("node", x.node);
  w("configured", x.configured);
  w("here", x.here);
  w.maybe("hasSince", "since", x.since);
  w("evidence", x.evidence, command::max_note);
  w("session", x.session);
  w("boot", x.boot);
  w("notProbed", x.not_probed);
  w("witness", x.witness);
  w("light", x.light);
  w("runsIn", x.runs_in);
  w("unprovable", x.unprovable);
  w("rests", x.rests);
  w("shutOut", x.shut_out);
  w("givenUp", x.given_up);
  w("cutFrom", x.cut_from);
  w("alwaysFence", x.always_fence);
  w("bootIsDead", x.boot_is_dead);
  w("restricted", x.restricted);
  w("site", x.site, config::max_name);
}
static void fields(wire_fields& w, voter_line& x) {
  w("node", x.node);
  w("standing", x.as);
}
static void fields(wire_fields& w, holder_line& x) {
  w("resource", x.resource);
  w("ordinal", x.ordinal);
  w("node", x.node);
  w("phase", x.now);
  w("role", x.role);
  w("exitCode", x.exit_code);
  w.maybe("hasOpen", "open", x.open);
  w("unready", x.unready);
}
static void fields(wire_fields& w, failure_line& x) {
  w("resource", x.resource);
  w("node", x.node);
  w("count", x.count);
  w("last", x.last);
  w("exitCode", x.exit_code);
  w("note", x.note, command::max_note);
  w("failedStarts", x.failed_starts);
  w("failedPromotes", x.failed_promotes);
  w("operation", x.operation);
}
static void fields(wire_fields& w, attempt_line& x) {
  w("target", x.target);
  w("executor", x.executor);
  w("openedAt", x.opened_at);
  w("note", x.note, command::max_note);
  w("failed", x.failed);
  w("age", x.age);
  w("failures", x.failures);
  w("lastError", x.last_error);
}
static void fields(wire_fields& w, directive_line& x) {
  w("kind", x.kind);
  w("subject", x.subject, config::max_name);
  w("role", x.role);
  w("to", x.to);
  w("owner", x.owner, command::max_note);
  w("note", x.note, command::max_note);
  w.maybe("hasExpiry", "expires", x.expires);
  w.unless(duration{-1}, "left", x.left);
  w("ticket", x.ticket, command::max_note);
  w("node", x.node);
  w.maybe("hasRestart", "restart", x.restart);
  w.maybe("hasRolling", "rolling", x.rolling);
  if (w.reads() && x.ticket.empty()) x.ticket = compat::ticket_in_note(x.kind, x.note); // from a released daemon
  w("origin", x.origin);
  if (w.reads() && x.origin == command::directive_origin{}) x.origin = compat::implied_origin(x.kind, x.subject, x);
  w("otherClaims", x.other_claims);
}
static void directive_fields(wire_fields& w, std::vector<directive_line>& all) {
  std::vector<directive_line> legacy, newer;
  for (const auto& d : all) (d.kind > command::last_legacy_directive ? newer : legacy).push_back(d);
  w("directives", w.reads() ? all : legacy);
  w("newerDirectives", w.reads() ? all : newer); // reading appends
}
static void fields(wire_fields& w, calendar_line& x) {
  w("node", x.node);
  w("ahead", x.ahead);
}
static void fields(wire_fields& w, service_line& x) {
  w("resource", x.resource);
  w("group", x.group, config::max_name);
  w("cloned", x.cloned);
  w("wanted", x.wanted);
  w("managed", x.managed);
  w("assigned", x.assigned);
  w("places", x.places, config::max_nodes); // a clone without `max` has one on each
  w("now", x.now);
  w("promotable", x.promotable);
  w.maybe("hasAgain", "again", x.again);
  w("tooMany", x.too_many);
  w("needsResource", x.needs_resource);
  w("needsNode", x.needs_node);
}
static void fields(wire_fields& w, wait_line& x) {
  w("resource", x.resource);
  w("ordinal", x.ordinal);
  w("node", x.node);
  as_word(w, "why", x.why);
  w("what", x.what);
  w("blockingNode", x.blocking_node);
  w("blockingResource", x.blocking_resource);
}
static void fields(wire_fields& w, overdue_line& x) {
  w("resource", x.resource);
  w("ordinal", x.ordinal);
  w("node", x.node);
  w("action", x.action);
  w("act", x.act);
  w("since", x.since);
  w("timeout", x.timeout);
  w("age", x.age);
  w("reachable", x.reachable);
}
static void fields(wire_fields& w, proof_line& x) {
  w("node", x.node);
  w("boot", x.boot);
  w("here", x.here);
  w("attempt", x.attempt);
  w("devices", x.devices, config::max_devices);
  w("lastFailure", x.last_failure, command::max_note);
  w("held", x.held, max_held_shown);
  w("more", x.more);
  w("leftOver", x.left_over);
  w("spared", x.spared, command::max_note);
  w.maybe("hasObstacle", "obstacle", x.obstacle);
}
static void fields(wire_fields& w, cluster_status& x) {
  w("name", x.name, config::max_name);
  w("lineage", x.lineage);
  w("level", x.level);
  w("index", x.index);
  w("now", x.now);
  w("configuration", x.configuration);
  w("fencing", x.fencing);
  w("tolerate", x.limits.tolerate);
  w("restartGrace", x.limits.restart_grace);
  w("bootGrace", x.limits.boot_grace);
  w("lateMargin", x.limits.late_margin);
  w("members", x.members);
  w("voters", x.voters);
  w("holders", x.holders, max_holder_rows);
  w("failures", x.failures);
  w("attempts", x.attempts);
  directive_fields(w, x.directives);
  w("services", x.services);
  w("waits", x.waits);
  w("overdue", x.overdue);
  w("proofs", x.proofs);
  w("leftOut", x.left_out);
  w("halted", x.halted);
  w("findings", x.findings, max_findings);
  w("calendars", x.calendars);
  w.maybe("hasSurvival", "survival", x.survives);
  w.maybe("hasNoQuorum", "noQuorum", x.no_quorum);
  embedded_list(w, "operations", x.operations);
  w("failsOverByLease", x.fails_over_by_lease);
}
static void fields(wire_fields& w, link_line& x) {
  w("peer", x.peer);
  w("datagrams", x.datagrams);
  w("stream", x.stream);
}
static void fields(wire_fields& w, refused_line& x) {
  w("why", x.why);
  w("count", x.count);
  w("lastFrom", x.last_from);
  w("lastWho", x.last_who);
  w("last", x.last);
  w("age", x.age);
}
static void fields(wire_fields& w, problem& x) {
  w("cause", x.cause);
  w("consequences", x.consequences, max_findings);
  w("urgency", x.label);
}
static void fields(wire_fields& w, health_report& x) {
  w("problems", x.problems);
  as_word(w, "fencing", x.fencing);
}
static void fields(wire_fields& w, failover_summary& x) {
  w("node", x.node);
  w("began", x.from);
  w("ended", x.to);
  w("over", x.over);
  w("recovered", x.recovered);
  w("notRecovered", x.not_recovered);
}
static void fields(wire_fields& w, node_status& x) {
  w("node", x.node);
  w.unless(session_id{}, "session", x.session);
  w("keptOut", x.kept_out);
  w.maybe("belongs", "cluster", x.cluster);
  w("part", x.replica.as);
  w("leader", x.replica.leader);
  w("chosen", x.replica.chosen);
  w("newestKnown", x.replica.newest_known);
  w("snapshot", x.replica.snapshot);
  w("links", x.links, config::max_nodes);
  w("refused", x.refused);
  w("fenceTroubles", x.fence_troubles);
  w("historyTrouble", x.history_trouble);
  w("resourceAgents", x.agents.resource);
  w("fenceAgents", x.agents.fence);
  w("findings", x.findings, max_findings);
  w("noAgentCommands", x.agents.no_commands);
  w("unproved", x.unproved, config::max_nodes);
  w.maybe("isUnled", "unled", x.unled);
  w.maybe("hasHealth", "health", x.health);
  w.maybe("hasLastFailover", "lastFailover", x.last_failover);
  w.maybe("hasSettling", "settling", x.settling);
}

// --- why, plan, config ---

static void fields(wire_fields& w, event& x) {
  w("index", x.index);
  w("at", x.at);
  w("node", x.node);
  w("user", x.user);
  w("why", x.why);
  w("what", x.what);
  w("refused", x.refused);
  w("causes", x.causes, max_event_causes);
  typed_fields(w, x);
}
static void fields(wire_fields& w, score_line& x) {
  w("rule", x.rule);
  w("value", x.value);
}
static void fields(wire_fields& w, node_score& x) {
  w("node", x.node);
  w("use", x.use, config::max_name);
  w("out", x.out);
  w("total", x.total);
  w("failedStarts", x.failed_starts);
  w("chosen", x.chosen);
  w("parts", x.parts, max_score_parts);
}
static void fields(wire_fields& w, explanation& x) {
  w("subject", x.subject, config::max_name);
  w("now", x.now);
  w("chain", x.chain, max_chain);
  if (w.reads()) complete_received(x.chain);
  w("forgotten", x.forgotten);
  w("longer", x.longer);
  w("placement", x.placement);
  w("nodes", x.nodes, config::max_nodes);
  w("waits", x.waits);
  w("others", x.others);
  w.maybe("unled", "asOf", x.unled);
  w("outputs", x.outputs);
}
static void fields(wire_fields& w, change_line& x) {
  w("kind", x.kind);
  w("subject", x.subject);
  w("details", x.details);
  w("restarts", x.restarts);
  w("reloads", x.reloads);
}
static void fields(wire_fields& w, step_line& x) {
  w("wave", x.wave);
  as_word(w, "kind", x.kind);
  w("resource", x.resource);
  w("node", x.node);
  w("what", x.what);
  w("because", x.because);
  std::string action(x.action ? name_of(*x.action) : "");
  w("action", action, config::max_name);
  if (w.reads() && x.kind == step_kind::act)
    x.action = action.empty() ? action_of_released_step(x.what) : enum_named<step_action>(action);
}
static void fields(wire_fields& w, running_line& x) {
  w("resource", x.resource);
  w("node", x.node);
  w("role", x.role);
}
static void fields(wire_fields& w, ordered& x) {
  troupe::fields(w, x.what);
  w("conflicts", x.conflicts, max_named_conflicts);
  w("unchanged", x.unchanged);
}
static void fields(wire_fields& w, plan_answer& x) {
  w("version", x.version);
  w("refused", x.refused);
  w("fencing", x.fencing);
  w("changes", x.changes);
  w("steps", x.steps);
  w("waits", x.waits);
  w("others", x.others);
  w("leftOut", x.left_out);
  w("cut", x.cut);
  w.maybe("unled", "asOf", x.unled);
  w("after", x.after);
  w("leaderless", x.leaderless);
  w.maybe("hasObstacle", "obstacle", x.obstacle);
  w.unless(duration{-1}, "watchdogWait", x.watchdog_wait);
  w("selfFencing", x.self_fencing);
  w("deferredStops", x.deferred_stops);
  w("lastSbdDisks", x.last_sbd_disks);
  w("deadAddresses", x.dead_addresses);
  w("failsOverByLease", x.fails_over_by_lease);
  w("unserved", x.unserved);
  if (w.reads() || !x.tried.empty()) w("tried", x.tried, max_tried_changes);
}
static void fields(wire_fields& w, version_line& x) {
  w("version", x.version);
  w.maybe("hasAt", "at", x.at);
  w("node", x.node, config::max_name);
  w("user", x.user);
  w("note", x.note, command::max_note);
  w("inForce", x.in_force);
  w("changes", x.changes);
}
static void fields(wire_fields& w, version_list& x) {
  w("changesLeftOut", x.left_out);
  w("versions", x.versions);
}
static void fields(wire_fields& w, config_answer& x) {
  auto packed = w.reads() ? byte_buffer{} : pack(config::encode_compatible(x.configuration));
  w("version", x.version);
  w("packed", packed);
  w.maybe("hasApplied", "applied", x.applied);
  w("past", x.past);
  w.maybe("hasOrigin", "origin", x.origin);
  w("restored", x.restored);
  if (!w.reads()) return;
  auto read = unpack(packed, config::max_encoded).and_then([](const byte_buffer& flat) {
    return config::decode_cluster(flat);
  });
  if (!read) throw malformed{read.error().text};
  x.configuration = std::move(*read);
}

// --- what nodes say of themselves ---

constexpr std::size_t max_said = 4 * max_shown; // bytes

static void fields(wire_fields& w, actor_line& x) {
  w("path", x.path);
  w("kind", x.kind);
  w("waiting", x.waiting);
  w("handled", x.handled);
  w.maybe("isBusy", "busy", x.busy);
}
static void fields(wire_fields& w, actor_list& x) {
  w("actors", x.actors);
  w("leftOut", x.left_out);
}
static void fields(wire_fields& w, passed_line& x) {
  w("number", x.number);
  w("from", x.from, max_said);
  w("what", x.what, max_said);
  w("age", x.age);
}
static void fields(wire_fields& w, path_line& x) {
  w("from", x.from);
  w("to", x.to);
  w("datagrams", x.datagrams);
  w("stream", x.stream);
  w.unless(duration{-1}, "roundTrip", x.round_trip);
  w("sent", x.sent);
  w("lost", x.lost);
}
static void fields(wire_fields& w, output_line& x) {
  w("node", x.node);
  w("resource", x.resource);
  w("ordinal", x.ordinal);
  w("call", x.call, max_said);
  w("age", x.age);
  w("exitCode", x.exit_code);
  w.lines("text", x.text, max_said);
}
static void fields(wire_fields& w, device_line& x) {
  std::uint8_t health = !x.good ? 0 : (*x.good ? 1 : 2);
  w("node", x.node);
  w("device", x.device);
  w("targets", x.targets, config::max_nodes);
  w("health", health);
  w("trouble", x.trouble, max_said);
  w.unless(duration{-1}, "rehearsed", x.rehearsed);
  w("at", x.at, max_said);
  if (w.reads() && health != 0) x.good = health == 1;
}
static void fields(wire_fields& w, check_line& x) {
  w("kind", x.kind);
  w("result", x.result);
  w("item", x.item);
  w("detail", x.detail);
  w("target", x.target);
  w("missingDependency", x.missing_dependency);
  w.maybe("hasExitCode", "exitCode", x.exit_code);
  w.lines("output", x.output, max_check_output);
}
static void fields(wire_fields& w, build_line& x) {
  w("node", x.node);
  w("build", x.build, max_build_name);
}
static void fields(wire_fields& w, node_facts& x) {
  w("silent", x.silent, config::max_nodes);
  w("actors", x.actors);
  w("passed", x.passed);
  w("paths", x.paths);
  w("outputs", x.outputs);
  w("devices", x.devices);
  w("leftOut", x.left_out);
  w("checks", x.checks);
  w("checkPending", x.check_pending);
  w("builds", x.builds, config::max_nodes);
}

// --- answers ---

static void fields(wire_fields& w, attribute_value& x) {
  w.verbatim();
  w.maybe("hasValue", "value", x.value, command::max_attribute_value);
  if (std::string none; !x.value) w("value", none);
}
static void fields(wire_fields& w, attribute_list& x) {
  w("items", x.items, max_all_attributes);
  w("leftOut", x.left_out);
}
static void fields(wire_fields& w, backup_data& x) {
  w("version", x.version);
  w("configuration", x.configuration);
  w("ofOperators", x.of_operators);
  w("ofAgents", x.of_agents, max_all_attributes);
  w("secrets", x.secrets, max_all_attributes);
  w("grantedTickets", x.granted_tickets);
}
static void fields(wire_fields& w, token_line& x) {
  w("id", x.id);
  w("state", x.state);
  w("grant", x.grant);
  w("uses", x.uses);
  w("left", x.left);
  w("createdBy", x.created_by);
}
static void fields(wire_fields& w, waiting& x) {
  w("unled", x.unled);
  w("left", x.left);
}

static bool is(wire_fields& w, failed& x) {
  if (!w.member("failed", x.why, max_said)) return false;
  if (w.reads()) w.lines("failed", x.why, max_said);
  w("cause", x.cause);
  return true;
}
static bool is(wire_fields& w, formed& x) {
  return w.member("formed", x.lineage);
}
static bool is(wire_fields& w, ordered& x) {
  if (!w.member("ordered", x.what)) return false;
  if (w.reads() || !x.conflicts.empty()) w("conflicts", x.conflicts, max_named_conflicts);
  w.maybe("hasReplaced", "replaced", x.replaced);
  w("unchanged", x.unchanged);
  return true;
}
static bool is(wire_fields& w, event_list& x) {
  w.maybe("hasSearchedFrom", "searchedFrom", x.searched_from);
  if (!w.member("events", x.events, max_history)) return false;
  if (w.reads()) complete_received(x.events);
  return true;
}
static bool is(wire_fields& w, noted&) {
  return w.member("noted");
}
static bool is(wire_fields& w, actor_list& x) {
  return w.member("actors", x);
}
static bool is(wire_fields& w, node_status& x) {
  return w.member("status", x);
}
static bool is(wire_fields& w, explanation& x) {
  return w.member("explanation", x);
}
static bool is(wire_fields& w, plan_answer& x) {
  return w.member("plan", x);
}
static bool is(wire_fields& w, attribute_value& x) {
  return w.member("attribute", x);
}
static bool is(wire_fields& w, attribute_list& x) {
  return w.member("attributes", x);
}
static bool is(wire_fields& w, config_answer& x) {
  return w.member("config", x);
}
static bool is(wire_fields& w, backup_data& x) {
  return w.member("backup", x);
}
static bool is(wire_fields& w, waiting& x) {
  return w.member("waiting", x);
}
static bool is(wire_fields& w, node_facts& x) {
  return w.member("nodeFacts", x);
}
static void fields(wire_fields& w, operation_list& x) {
  embedded_list(w, "lines", x.lines);
  std::vector<operations::record> full;
  if (x.full) full.push_back(*x.full);
  embedded_list(w, "full", full);
  if (w.reads() && !full.empty()) x.full = std::move(full.front());
}
static void fields(wire_fields& w, operation_preview& x) {
  embedded(w, "verdict", x.judged);
  w("plan", x.plan);
}
static bool is(wire_fields& w, operation_list& x) {
  return w.member("operations", x);
}
static bool is(wire_fields& w, operation_preview& x) {
  return w.member("operationPreview", x);
}
static bool is(wire_fields& w, token_list& x) {
  return w.member("tokens", x.tokens);
}
static bool is(wire_fields& w, evacuation_list& x) {
  return w.member("evacuations", x.items);
}
static bool is(wire_fields& w, version_list& x) {
  return w.member("versions", x);
}

// False: the message has a member that none of them is.
template <class... Each>
static bool one_of(wire_fields& w, std::variant<Each...>& what) {
  if (!w.reads()) return std::visit([&](auto& one) { return is(w, one); }, what);
  return (is(w, what.template emplace<Each>()) || ...);
}

static void fields(wire_fields& w, change_request& x) {
  if (!one_of(w, x)) throw malformed{"a dry run of a request that is neither an order nor a fence"};
}
void fields(wire_fields& w, request& x) {
  if (!one_of(w, x)) throw malformed{"a request of a newer command"};
}
void fields(wire_fields& w, answer& x) {
  if (!one_of(w, x)) throw malformed{"an answer of a newer daemon"};
}

} // namespace troupe::console
