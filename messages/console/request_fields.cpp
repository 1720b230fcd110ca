// The requests to the daemon, field by field, as schema/console.capnp names them.
#include "messages/command/attribute_forms.hpp"
#include "messages/console/shared_fields.hpp"

namespace troupe::console {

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
  w("withEffects", x.with_effects);
  w("cutOff", x.cut_off);
}
static void fields(wire_fields& w, ask_node& x) {
  w("node", x.node);
  w("about", x.what);
  w("subject", x.subject, max_subject);
  w("since", x.since);
  w("checkTask", x.check.task);
  w("checkRun", x.check.run);
  w("checkEntry", x.check.entry);
  if (w.reads() || !x.check.interface.empty()) w("checkInterface", x.check.interface);
}
static void fields(wire_fields& w, ask_preview& x) {
  embedded(w, "what", x.what);
  w("run", x.run);
}
static void fields(wire_fields& w, ask_attribute& x) {
  command::attribute_item item{x.node, x.lasts, x.name, std::nullopt};
  troupe::fields(w, item);
  if (w.reads()) x = {item.node, item.lasts, item.name};
}

TROUPE_MEMBER(ask_actors, "actors");
TROUPE_MEMBER(ask_tokens, "tokens");
TROUPE_MEMBER(ask_evacuations, "evacuations");
TROUPE_MEMBER(ask_backup, "backup");
TROUPE_MEMBER(reseal, "reseal");
TROUPE_MEMBER(ask_versions, "versions");
TROUPE_MEMBER(fence, "fence");
TROUPE_MEMBER(ask_attribute, "askAttribute");
TROUPE_MEMBER(ask_node, "node");
TROUPE_MEMBER(debug_start, "debugStart");
TROUPE_MEMBER(override_stand_in, "overrideStandIn");
TROUPE_MEMBER(ask_preview, "previewOperation");

static bool is(wire_fields& w, ask_status& x) {
  w("withSurvival", x.with_survival);
  w("upToDate", x.up_to_date);
  w.maybe("hasSettling", "settling", x.settling);
  w.maybe("hasTally", "tally", x.tally);
  w("scope", x.scope);
  if (w.reads() || !x.resource.empty()) w("resource", x.resource, max_subject);
  if (w.reads() || !x.caller.empty()) w("caller", x.caller, max_subject);
  return w.member("status");
}
static bool is(wire_fields& w, ask_attributes& x) {
  w("complete", x.complete);
  return w.member("attributes");
}
static bool is(wire_fields& w, ask_history& x) {
  w("subjects", x.filter.subjects);
  w.maybe("hasSince", "since", x.filter.since);
  w.maybe("hasUntil", "until", x.filter.until);
  w("before", x.filter.before);
  w("withoutRoutine", x.filter.without_routine);
  w("onlyFencing", x.only_fencing);
  w("ofOutages", x.of_outages);
  w("ofAvailability", x.of_availability);
  return w.member("history", x.last);
}
static bool is(wire_fields& w, init& x) {
  return w.member("init", x.configuration);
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
static bool is(wire_fields& w, note_attribute& x) {
  w("dampen", x.dampen);
  return w.member("noteAttribute", x.what);
}
static bool is(wire_fields& w, ask_config& x) {
  if (w.reads() || !x.resource.empty()) w("resource", x.resource, max_subject);
  if (w.reads() || !x.caller.empty()) w("caller", x.caller, max_subject);
  return w.member("configOf", x.version) || w.member("config");
}
static bool is(wire_fields& w, ask_operations& x) {
  return w.member("operations", x.id);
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
  byte_buffer bytes;
  if (!w.reads()) bytes = command::encode({{}, attribute_forms::command_in(x.what).value_or(x.what)});
  if (!w.member("order", bytes)) return false;
  w.maybe("hasTerms", "terms", x.terms);
  w.maybe("hasReview", "review", x.review);
  if (!w.reads()) return true;
  auto read = command::decode(bytes);
  if (!read) throw malformed{read.error().text};
  if (!may_order(read->what)) throw malformed{"a command that only a node may give"};
  x.what = std::move(read->what);
  return true;
}

static void fields(wire_fields& w, change_request& x) {
  if (!one_of(w, x)) throw malformed{"a dry run of a request that is neither an order nor a fence"};
}
void fields(wire_fields& w, request& x) {
  if (!one_of(w, x)) throw malformed{"a request of a newer command"};
}

} // namespace troupe::console
