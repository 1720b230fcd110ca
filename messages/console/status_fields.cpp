// The status and its forecasts, field by field, as schema/console.capnp names them.
#include "messages/console/shared_fields.hpp"

namespace troupe::console {

// --- forecasts ---

void fields(wire_fields& w, failover_obstacle& x) {
  as_word(w, "kind", x.kind);
  w("node", x.node);
  w("device", x.device);
  w("directiveSubject", x.directive_subject, config::max_name);
  w("lost", x.lost);
  w("resources", x.resources, max_obstacle_resources);
  w("lostSites", x.lost_sites, config::max_nodes);
  w("more", x.more);
}

// --- status ---

void fields(wire_fields& w, finding& x) {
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
  w("origin", x.origin);
  w("otherClaims", x.other_claims);
  w("version", x.version);
  w.unless(duration{-1}, "age", x.age);
  w("mayBeOlder", x.may_be_older);
  w("effect", x.effect);
}
static void directive_fields(wire_fields& w, std::vector<directive_line>& all) {
  w("directives", all);
  if (w.reads()) w("newerDirectives", all); // from version 0.4.0; reading appends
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
  w.maybe("hasCause", "cause", x.cause);
  w("pairFailover", x.pair_failover);
  w("unserved", x.unserved);
  w.maybe("hasStandInOverride", "standInOverride", x.stand_in_override);
}
void fields(wire_fields& w, wait_line& x) {
  w("resource", x.resource);
  w("ordinal", x.ordinal);
  w("node", x.node);
  as_word(w, "why", x.why);
  w("what", x.what);
  w("blockingNode", x.blocking_node);
  w("blockingResource", x.blocking_resource);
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
  outage_list_field(w, "outages", x.outages);
  outage_list_field(w, "syncSets", x.sync_sets);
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
void fields(wire_fields& w, node_status& x) {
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
  w.maybe("hasTally", "tally", x.tally);
}

} // namespace troupe::console
