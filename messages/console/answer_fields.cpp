// The daemon's answers other than the status, field by field, as schema/console.capnp names them.
#include "messages/console/shared_fields.hpp"

namespace troupe::console {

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
  w.maybe("hasCause", "cause", x.cause);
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
  if (w.reads() && !action.empty()) x.action = enum_named<step_action>(action);
}
static void fields(wire_fields& w, ordered& x) {
  troupe::fields(w, x.what);
  w("conflicts", x.conflicts, max_named_conflicts);
  w("unchanged", x.unchanged);
  embedded_list(w, "warnings", x.warnings);
  w.maybe("hasAwaited", "awaited", x.awaited);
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
  if (w.reads() || !x.tried.empty()) w("tried", x.tried, max_tried_changes);
  if (w.reads() || !x.conflicts.empty()) w("conflicts", x.conflicts);
  if (w.reads() || !x.pair_addresses.empty()) w("pairAddresses", x.pair_addresses);
  w.maybe("hasEffects", "effects", x.effects);
}
static void fields(wire_fields& w, config_answer& x) {
  auto packed = w.reads() ? byte_buffer{} : pack(config::encode(x.configuration));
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

static void fields(wire_fields& w, passed_line& x) {
  w("number", x.number);
  w("from", x.from, max_said);
  w("what", x.what, max_said);
  w("age", x.age);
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

TROUPE_MEMBER(noted, "noted");
TROUPE_MEMBER(actor_list, "actors");
TROUPE_MEMBER(node_status, "status");
TROUPE_MEMBER(explanation, "explanation");
TROUPE_MEMBER(plan_answer, "plan");
TROUPE_MEMBER(attribute_value, "attribute");
TROUPE_MEMBER(attribute_list, "attributes");
TROUPE_MEMBER(config_answer, "config");
TROUPE_MEMBER(backup_data, "backup");
TROUPE_MEMBER(waiting, "waiting");
TROUPE_MEMBER(node_facts, "nodeFacts");
TROUPE_MEMBER(operation_list, "operations");
TROUPE_MEMBER(operation_preview, "operationPreview");
TROUPE_MEMBER(outage_list, "outages");
TROUPE_MEMBER(version_list, "versions");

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
  embedded_list(w, "warnings", x.warnings);
  w.maybe("hasAwaited", "awaited", x.awaited);
  return true;
}
static bool is(wire_fields& w, event_list& x) {
  w.maybe("hasSearchedFrom", "searchedFrom", x.searched_from);
  if (!w.member("events", x.events, max_history)) return false;
  if (w.reads()) complete_received(x.events);
  return true;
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
static void fields(wire_fields& w, outage_list& x) {
  outage_list_field(w, "outages", x.outages);
  outage_list_field(w, "resources", x.resources);
  w("hasQuorum", x.has_quorum);
  outage_list_field(w, "report", x.report);
  w("asOf", x.as_of);
}
static bool is(wire_fields& w, token_list& x) {
  return w.member("tokens", x.tokens);
}
static bool is(wire_fields& w, evacuation_list& x) {
  return w.member("evacuations", x.items);
}

void fields(wire_fields& w, answer& x) {
  if (!one_of(w, x)) throw malformed{"an answer of a newer daemon"};
}

} // namespace troupe::console
