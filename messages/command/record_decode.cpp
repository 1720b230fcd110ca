#include "messages/command/command_wire.hpp"
#include "messages/command/directive_owners.hpp"
#include "messages/command/findings_wire.hpp"
#include "messages/command/procedures_wire.hpp"
#include "messages/command/record_codec.hpp"
#include "messages/command/updates_wire.hpp"
#include "messages/config/config_wire.hpp"
#include "messages/embedded/wire.hpp"
#include "messages/operations/wire.hpp"
#include "messages/wire_format.hpp"

#include <state.capnp.h>

namespace troupe::cluster::canonical {

using wire_entry = wire::state::Entry;
using wire_snapshot = wire::state::Snapshot;

namespace {

node_name node_from(capnp::Text::Reader text) {
  return name_from<node_name>(text, "node");
}
resource_name resource_from(capnp::Text::Reader text) {
  return name_from<resource_name>(text, "resource");
}

configuration configuration_from(wire::state::Configuration::Reader r) {
  configuration c{config::cluster_from(r.getValue()), {}};
  bounded(r.getResources().size(), config::max_resources, "resources");
  for (auto item : r.getResources())
    c.resources[resource_from(item.getResource())] = {
        log_index{item.getDefinedAt()},
        {item.getMax(), item.getNodeMax(), item.getPromotedMax(), item.getPromotedNodeMax()},
        item.getReloadableFrom().isValue() ? std::optional(log_index{item.getReloadableFrom().getValue()})
                                           : std::nullopt};
  return c;
}

presence presence_from(wire::state::Member::Reader r) {
  auto since = stamp_from(r.getSince());
  auto evidence = text_from(r.getEvidence(), command::max_note, "evidence");
  switch (r.getPresence()) {
  case 0: return never_seen{};
  case 1: return joined{};
  case 2: return detached{stamp_from(r.getDetachedUntil())};
  case 3: return under_suspicion{since, evidence};
  case 4: return lost{since, evidence, r.getBraked()};
  case 5: return down{since};
  case 6: return left{since};
  default: throw malformed{"unknown presence"};
  }
}

member member_from(wire::state::Member::Reader r) {
  member m;
  m.configured = r.getConfigured();
  m.machine = machine_id{bytes_from<16>(r.getMachine(), "machine")};
  m.boot_mark = boot_id{bytes_from<16>(r.getBootMark(), "boot")};
  m.boot = log_index{r.getBoot()};
  m.session = session_id{r.getSession()};
  m.here = presence_from(r);
  if (r.getHasDead()) m.dead_up_to = log_index{r.getDeadUpTo()};
  bounded(r.getDeadMarks().size(), max_dead_boots, "dead boots");
  for (auto mark : r.getDeadMarks()) m.dead_marks.push_back(boot_id{bytes_from<16>(mark, "boot")});
  m.reports = r.getReports();
  m.acts_from = stamp_from(r.getActsFrom());
  m.max_level = r.getMaxLevel();
  m.host = host_from(r.getHost());
  return m;
}

std::optional<check_wait> check_wait_from(wire::state::Holder::Reader r) {
  if (!r.hasUnready()) return std::nullopt;
  auto wait = r.getUnready();
  return check_wait{log_index{wait.getId()},
                    enum_from(wait.getAfter(), command::check_after::discovery, "cause of a check"),
                    text_from(wait.getError(), command::max_note, "error")};
}

phase phase_from(wire::state::Holder::Reader r) {
  switch (r.getPhase()) {
  case 0: return starting{r.getArriving()};
  case 1: return running{r.getHealthy(), r.getExitCode(), r.getToDemote(), check_wait_from(r)};
  case 2: return failed{r.getExitCode(), r.getDemoteFailed()};
  case 3:
    return stop_failed{r.getExitCode(), r.getStuck(), enum_from(r.getOnFail(), config::last_consequence, "consequence"),
                       r.getStopRetries()};
  case 4: return unknown{};
  default: throw malformed{"unknown phase"};
  }
}

holder holder_from(wire::state::Holder::Reader r) {
  holder h;
  h.now = phase_from(r);
  h.role = enum_from(r.getRole(), config::role::promoted, "role");
  if (r.getOpenAct() != 0)
    h.open = open_act{log_index{r.getOpenAct()}, enum_from(r.getOpenAction(), config::action::demote, "action"),
                      r.getWithdrawn(), stamp_from(r.getOpenSince())};
  if (h.open) h.open->debug = enum_from(r.getOpenDebug(), command::debug_mode::trace, "debug mode");
  h.definition = log_index{r.getDefinition()};
  h.found = r.getFound();
  h.doubtful = r.getDoubtful();
  h.debug = r.getDebug();
  if (const auto was = r.getRetired(); r.hasRetired())
    h.retired = {log_index{was.getVersion()},
                 {was.getMax(), was.getNodeMax(), was.getPromotedMax(), was.getPromotedNodeMax()},
                 was.getNotify()};
  return h;
}

attempt attempt_from(wire::state::Attempt::Reader r) {
  return {log_index{r.getId()},
          log_index{r.getBoot()},
          node_from(r.getExecutor()),
          session_id{r.getSession()},
          r.getLevel(),
          stamp_from(r.getOpenedAt()),
          enum_from(r.getEnded(), attempt::end::executor_lost, "end of an attempt"),
          text_from(r.getNote(), command::max_note, "note"),
          r.getByOperator(),
          r.getFailures(),
          text_from(r.getLastError(), command::max_note, "error"),
          r.getTestsPlugs(),
          stamp_from(r.getGateWithoutOff()),
          r.getIsTest()};
}

charter charter_from(wire::state::Charter::Reader r) {
  charter c;
  c.lineage = lineage_id{bytes_from<16>(r.getLineage(), "lineage")};
  c.level = r.getLevel();
  bounded(r.getVoters().size(), config::max_voters, "voters");
  for (auto v : r.getVoters()) c.voters.push_back({node_from(v.getNode()), journal_id{v.getJournal()}});
  c.last_change = {log_index{r.getLastChangeAt()}, r.getLastChangeFingerprint()};
  bounded(r.getRecentLosses().size(), config::max_nodes * 16, "losses");
  for (auto l : r.getRecentLosses()) c.recent_losses.push_back({node_from(l.getNode()), stamp_from(l.getAt())});
  return c;
}

inventory inventory_from(wire::state::Inventory::Reader r) {
  inventory i{log_index{r.getBoot()}, {}};
  bounded(r.getPending().size(), config::max_resources, "resources");
  for (auto name : r.getPending()) i.pending.push_back(resource_from(name));
  return i;
}

notices notices_from(wire::state::Notices::Reader r) {
  notices n;
  n.id = log_index{r.getId()};
  n.operation = enum_from(r.getOperation(), config::action::demote, "operation");
  n.what = planned_from(r.getWhat());
  n.active = places_from(r.getActive());
  n.stage = enum_from(r.getStage(), command::notice_stage::after, "stage");
  bounded(r.getAsked().size(), config::max_nodes, "nodes");
  for (auto a : r.getAsked()) n.asked[node_from(a.getNode())] = session_id{a.getSession()};
  n.of_lost_primary = r.getOfLostPrimary();
  return n;
}

std::vector<node_name> nodes_from(capnp::List<capnp::Text>::Reader list) {
  bounded(list.size(), config::max_nodes, "nodes");
  std::vector<node_name> nodes;
  for (auto name : list) nodes.push_back(node_from(name));
  return nodes;
}

untold untold_from(wire::state::Untold::Reader r) {
  return {nodes_from(r.getGone()), nodes_from(r.getPrimaries()), nodes_from(r.getFailed()), r.getAttempts(),
          stamp_from(r.getRetryAt())};
}

directive claim_from(wire::state::StoredDirective::Reader r) {
  directive d{enum_from(r.getRole(), config::role::promoted, "role"), node_from(r.getTo()),
              text_from(r.getOwner(), command::max_note, "owner"), text_from(r.getNote(), command::max_note, "note"),
              std::nullopt};
  d.ticket = text_from(r.getTicket(), command::max_note, "ticket");
  if (r.hasRestart()) d.restart = procedures_wire::read(r.getRestart());
  if (r.hasRolling()) d.rolling = procedures_wire::read(r.getRolling());
  if (r.getHasExpiry()) d.expires = stamp_from(r.getExpires());
  if (r.getIsTest()) d.test_from = stamp_from(r.getTestFrom());
  if (r.hasOrigin())
    d.origin = {enum_from(r.getOrigin().getKind(), command::last_origin_kind, "origin"),
                text_from(r.getOrigin().getName(), command::max_note, "origin"),
                log_index{r.getOrigin().getOperation()}};
  else
    d.origin = command::implied_origin(enum_from(r.getKind(), command::last_directive, "directive"),
                                       text_from(r.getSubject(), config::max_name, "subject"), d);
  return d;
}

directive stored_directive_from(wire::state::StoredDirective::Reader r) {
  auto d = claim_from(r);
  bounded(r.getOtherClaims().size(), command::max_claims, "claims");
  for (auto other : r.getOtherClaims()) d.other_claims.push_back(claim_from(other));
  return d;
}

kept_version kept_version_from(wire::state::KeptVersion::Reader r) {
  kept_version v;
  if (r.hasWhat()) v.what = std::make_shared<const config::cluster>(config::cluster_from(r.getWhat()));
  if (r.getHasAt()) v.at = stamp_from(r.getAt());
  v.node = node_from(r.getNode());
  v.user = text_from(r.getUser(), command::max_note, "user");
  v.note = text_from(r.getNote(), command::max_note, "note");
  v.removed_requests = command::restored_from(r.getRemovedRequests()).directives;
  return v;
}

failures failures_from(wire::state::Failures::Reader r) {
  if (r.getBygone() > r.getCount()) throw malformed{"the count of earlier failures exceeds the fail count"};
  bounded(std::max(r.getFailedStarts(), r.getFailedPromotes()), max_in_a_row, "consecutive failures");
  failures f{r.getCount(), stamp_from(r.getLast()), r.getExitCode(), text_from(r.getNote(), command::max_note, "note")};
  f.failed_starts = r.getFailedStarts();
  f.failed_promotes = r.getFailedPromotes();
  f.bygone = r.getBygone();
  if (r.getWasFenced()) f.died_with_it = std::chrono::floor<std::chrono::seconds>(stamp_from(r.getFencedAt()));
  f.operation = enum_from(r.getOperation(), failed_operation::reload, "operation");
  f.output = text_from(r.getOutput(), command::max_agent_output, "agent output");
  f.unrecovered = r.getUnrecovered();
  f.lost_starts = r.getLostStarts();
  f.shared_loss = r.getSharedLoss();
  return f;
}

clock_history clock_history_from(capnp::List<wire::state::ClockPeriod>::Reader list) {
  clock_history history;
  bounded(list.size(), max_clock_periods, "clock periods");
  for (auto r : list) history.periods.push_back({stamp_from(r.getUntil()), std::chrono::milliseconds{r.getAhead()}});
  return history;
}

kept_news news_from(wire::state::News::Reader r) {
  auto* bytes = reinterpret_cast<const std::byte*>(r.getWhat().begin());
  kept_news n{enum_from(r.getKind(), config::alert_event::attribute, "event"),
              {bytes, bytes + r.getWhat().size()},
              {},
              r.getAfterGap()};
  n.rests = r.getRests();
  const auto effects = std::as_bytes(std::span(r.getEffects().begin(), r.getEffects().size()));
  n.effects.assign(effects.begin(), effects.end());
  bounded(r.getActions().size(), command::max_report_items, "actions");
  for (auto a : r.getActions()) n.actions.push_back(enum_from(a, config::action::demote, "action"));
  return n;
}

// Calls `put(key, value)` with the record of this entry.
template <class Put>
void read_entry(wire_entry::Reader e, Put put) {
  switch (e.which()) {
  case wire_entry::CONFIGURATION: return put(configuration_key{}, configuration_from(e.getConfiguration()));
  case wire_entry::DEFINITION: {
    auto d = e.getDefinition();
    return put(definition_key{resource_from(d.getResource()), log_index{d.getDefinedAt()}},
               config::resource_from(d.getValue()));
  }
  case wire_entry::MEMBER: return put(member_key{node_from(e.getMember().getNode())}, member_from(e.getMember()));
  case wire_entry::INVENTORY:
    return put(inventory_key{node_from(e.getInventory().getNode())}, inventory_from(e.getInventory()));
  case wire_entry::HOLDER: {
    auto h = e.getHolder();
    return put(
        holder_key{resource_from(h.getResource()), h.getOrdinal(), node_from(h.getNode()), log_index{h.getBoot()}},
        holder_from(h));
  }
  case wire_entry::ASSIGNMENT:
    return put(assignment_key{resource_from(e.getAssignment().getResource())},
               assignment{places_from(e.getAssignment().getPlaces()), stamp_from(e.getAssignment().getUnplacedAt())});
  case wire_entry::DOUBLE_RUN:
    return put(double_run_key{resource_from(e.getDoubleRun().getResource())},
               double_run{node_from(e.getDoubleRun().getFoundOn()), nodes_from(e.getDoubleRun().getAlsoOn())});
  case wire_entry::ATTEMPT:
    return put(attempt_key{node_from(e.getAttempt().getTarget())}, attempt_from(e.getAttempt()));
  case wire_entry::FAILURES: {
    auto f = e.getFailures();
    return put(failure_key{resource_from(f.getResource()), node_from(f.getNode())}, failures_from(f));
  }
  case wire_entry::STORAGE:
    return put(storage_key{node_from(e.getStorage().getNode())}, updates_wire::read(e.getStorage()));
  case wire_entry::TICKET: {
    auto ticket = updates_wire::read(e.getTicket());
    return put(ticket_key{ticket.name}, ticket_record{ticket.state});
  }
  case wire_entry::TOKEN: {
    auto record = updates_wire::read(e.getToken());
    return put(token_key{command::id_of_token(record.key)}, record);
  }
  case wire_entry::PLUG:
    return put(plug_key{node_from(e.getPlug().getTarget()), name_from<device_name>(e.getPlug().getDevice(), "device")},
               updates_wire::read(e.getPlug()));
  case wire_entry::ADDRESS_LEASE: {
    auto record = embedded::from_data<address::lease_record>(e.getAddressLease().getValue());
    if (record.terms.empty()) throw malformed{"an address lease has no terms"};
    return put(address_lease_key{node_from(e.getAddressLease().getNode())}, record);
  }
  case wire_entry::TRACKING:
    return put(tracking_key{node_from(e.getTracking().getNode())},
               embedded::from_data<address::tracking_results>(e.getTracking().getValue()));
  case wire_entry::OUTAGE: {
    auto record = embedded::from_data<outages::record>(e.getOutage());
    return put(outage_key{record.id}, record);
  }
  case wire_entry::AVAILABILITY: {
    auto record = embedded::from_data<outages::availability>(e.getAvailability());
    return put(availability_key{record.resource}, record);
  }
  case wire_entry::ABSENCE: {
    auto record = embedded::from_data<outages::absence>(e.getAbsence());
    return put(absence_key{record.node}, record);
  }
  case wire_entry::QUORUM_GAP: {
    auto record = embedded::from_data<outages::quorum_gap>(e.getQuorumGap());
    return put(quorum_gap_key{record.entry}, record);
  }
  case wire_entry::SYNC_SET: {
    auto record = embedded::from_data<replication::sync_set>(e.getSyncSet());
    return put(sync_set_key{record.resource}, record);
  }
  case wire_entry::REPLICA_SCORES: {
    auto record = embedded::from_data<replication::replica_scores>(e.getReplicaScores());
    return put(replica_scores_key{record.resource}, record);
  }
  case wire_entry::FORMER_FINDINGS: {
    auto found = findings_wire::read(e.getFormerFindings().getFindings());
    return put(former_findings_key{found.node, found.source},
               former_findings{found.raised, stamp_from(e.getFormerFindings().getDue())});
  }
  case wire_entry::OPERATION: {
    auto record = operations::from_data<operations::record>(e.getOperation());
    if (record.step.index() != record.what.index()) throw malformed{"an operation has the step of another kind"};
    return put(operation_key{record.id}, record);
  }
  case wire_entry::EVACUATION: {
    auto record = updates_wire::read(e.getEvacuation());
    return put(evacuation_key{record.node}, record);
  }
  case wire_entry::FORK:
    return put(fork_key{node_from(e.getFork().getNode())}, fork_record{journal_id{e.getFork().getJournal()}});
  case wire_entry::ALERT_PROGRESS: {
    auto progress = updates_wire::read(e.getAlertProgress());
    if (!progress.position) throw malformed{"the progress of an alert has no position"};
    return put(alert_progress_key{progress.alert}, *progress.position);
  }
  case wire_entry::CLEANUP:
    return put(cleanup_key{},
               last_cleanup{log_index{e.getCleanup().getAt()}, resource_from(e.getCleanup().getResource())});
  case wire_entry::RECOVERY: return put(recovery_key{}, updates_wire::read(e.getRecovery()));
  case wire_entry::CLOCK_HISTORY: return put(clock_history_key{}, clock_history_from(e.getClockHistory()));
  case wire_entry::DIRECTIVE: {
    auto d = e.getDirective();
    return put(directive_key{enum_from(d.getKind(), command::last_directive, "directive"),
                             text_from(d.getSubject(), config::max_name, "subject"), node_from(d.getNode())},
               stored_directive_from(d));
  }
  case wire_entry::ANSWER: {
    auto a = e.getAnswer();
    return put(
        client_key{client_id{a.getClient()}},
        last_answer{a.getSequence(), {log_index{a.getIndex()}, enum_from(a.getRefused(), last_refusal, "refusal")}});
  }
  case wire_entry::CHARTER: return put(charter_key{}, charter_from(e.getCharter()));
  case wire_entry::FINDINGS: {
    auto c = findings_wire::read(e.getFindings());
    return put(findings_key{c.node, c.source}, findings_record{std::move(c.raised)});
  }
  case wire_entry::DELAYED: {
    auto c = findings_wire::read(e.getDelayed());
    return put(delayed_key{c.node, c.name}, c.change.value_or(command::delayed_value{}));
  }
  case wire_entry::ATTRIBUTE: {
    auto a = e.getAttribute();
    return put(attribute_key{node_from(a.getNode()), enum_from(a.getLasts(), command::lifetime::forever, "lifetime"),
                             text_from(a.getName(), command::max_attribute_name, "attribute")},
               attribute{text_from(a.getValue(), command::max_attribute_value, "value")});
  }
  case wire_entry::NOTICES:
    return put(notices_key{resource_from(e.getNotices().getResource())}, notices_from(e.getNotices()));
  case wire_entry::KEPT_VERSION: {
    auto v = e.getKeptVersion();
    return put(kept_version_key{log_index{v.getVersion()}}, kept_version_from(v));
  }
  case wire_entry::NEWS: return put(news_key{log_index{e.getNews().getAt()}}, news_from(e.getNews()));
  case wire_entry::CALENDARS: return put(calendars_key{}, calendars_from(e.getCalendars()));
  case wire_entry::LEASE: {
    auto l = e.getLease();
    return put(lease_key{node_from(l.getNode())},
               lease{session_id{l.getSession()}, log_index{l.getSeen()}, stamp_from(l.getRenewed()),
                     std::chrono::milliseconds{l.getLasts()}});
  }
  case wire_entry::SUCCESSION:
    return put(succession_key{resource_from(e.getSuccession().getResource())},
               succession{planned_from(e.getSuccession().getWhat())});
  case wire_entry::UNTOLD:
    return put(untold_key{resource_from(e.getUntold().getResource())}, untold_from(e.getUntold()));
  }
  throw malformed{"unknown record; the snapshot is of a newer level"};
}

} // namespace

result<snapshot_header> decode_entries(byte_view bytes, const entry_sink& sink) {
  return decode_canonical<wire_snapshot>(bytes, {.max_bytes = max_snapshot}, [&](wire_snapshot::Reader r) {
    snapshot_header header{log_index{r.getIndex()}, stamp_from(r.getNow()), bytes_from<32>(r.getDigest(), "digest")};
    for (auto e : r.getEntries())
      read_entry(e, [&](const auto& key, const auto& value) {
        sink({std::pair{&key, &value}, log_index{e.getVersion()}, enum_from(e.getWhy(), reason::formation, "reason"),
              log_index{e.getCause()}});
      });
    return header;
  });
}

} // namespace troupe::cluster::canonical
