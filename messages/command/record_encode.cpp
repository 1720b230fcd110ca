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

void fill(wire_entry::Builder e, const configuration_key&, const configuration& value) {
  auto w = e.initConfiguration();
  config::fill(w.initValue(), value.value);
  auto list = w.initResources(list_size(value.resources));
  unsigned i = 0;
  for (auto& [name, standing] : value.resources) {
    auto item = list[i++];
    item.setResource(name.text);
    item.setDefinedAt(standing.defined_at.value);
    item.setMax(standing.may.max);
    item.setNodeMax(standing.may.node_max);
    item.setPromotedMax(standing.may.promoted_max);
    item.setPromotedNodeMax(standing.may.promoted_node_max);
    if (standing.reloadable_from) item.getReloadableFrom().setValue(standing.reloadable_from->value);
  }
}

void fill(wire_entry::Builder e, const definition_key& key, const definition& value) {
  auto w = e.initDefinition();
  w.setResource(key.resource.text);
  w.setDefinedAt(key.defined_at.value);
  config::fill(w.initValue(), value);
}

// Presence: its number on the wire is its place in the variant.
void fill_presence(wire::state::Member::Builder w, const presence& here) {
  w.setPresence(static_cast<std::uint8_t>(here.index()));
  if (auto* d = std::get_if<detached>(&here)) w.setDetachedUntil(to_wire(d->until));
  if (auto* u = std::get_if<under_suspicion>(&here)) w.setSince(to_wire(u->since)), w.setEvidence(u->evidence);
  if (auto* l = std::get_if<lost>(&here)) w.setSince(to_wire(l->since)), w.setEvidence(l->evidence);
  if (auto* l = std::get_if<lost>(&here)) w.setBraked(l->braked);
  if (auto* d = std::get_if<down>(&here)) w.setSince(to_wire(d->since));
  if (auto* l = std::get_if<left>(&here)) w.setSince(to_wire(l->since));
}

void fill(wire_entry::Builder e, const member_key& key, const member& m) {
  auto w = e.initMember();
  w.setNode(key.node.text);
  w.setConfigured(m.configured);
  set_bytes(w.initMachine(16), m.machine.bytes);
  set_bytes(w.initBootMark(16), m.boot_mark.bytes);
  w.setBoot(m.boot.value);
  w.setSession(m.session.value);
  fill_presence(w, m.here);
  w.setHasDead(m.dead_up_to.has_value());
  w.setDeadUpTo(m.dead_up_to.value_or(log_index{}).value);
  auto marks = w.initDeadMarks(list_size(m.dead_marks));
  for (unsigned i = 0; i < marks.size(); ++i) set_bytes(marks.init(i, 16), m.dead_marks[i].bytes);
  w.setReports(m.reports);
  w.setActsFrom(to_wire(m.acts_from));
  w.setMaxLevel(m.max_level);
  if (m.host != command::host_status{}) fill_host(w.initHost(), m.host);
}

void fill(wire_entry::Builder e, const inventory_key& key, const inventory& value) {
  auto w = e.initInventory();
  w.setNode(key.node.text);
  w.setBoot(value.boot.value);
  auto pending = w.initPending(list_size(value.pending));
  for (unsigned i = 0; i < pending.size(); ++i) pending.set(i, value.pending[i].text);
}

void fill(wire_entry::Builder e, const holder_key& key, const holder& h) {
  auto w = e.initHolder();
  w.setResource(key.resource.text);
  w.setOrdinal(key.ordinal);
  w.setNode(key.node.text);
  w.setBoot(key.boot.value);
  w.setPhase(static_cast<std::uint8_t>(h.now.index()));
  if (auto* s = std::get_if<starting>(&h.now)) w.setArriving(s->arriving);
  if (auto* r = std::get_if<running>(&h.now)) {
    w.setExitCode(r->exit_code), w.setHealthy(r->healthy);
    w.setToDemote(r->to_demote);
    if (r->unready) {
      auto wait = w.initUnready();
      wait.setId(r->unready->id.value);
      wait.setAfter(to_wire(r->unready->after));
      wait.setError(r->unready->error);
    }
  }
  if (auto* f = std::get_if<failed>(&h.now)) w.setExitCode(f->exit_code), w.setDemoteFailed(f->demote);
  if (auto* f = std::get_if<stop_failed>(&h.now)) {
    w.setExitCode(f->exit_code), w.setStuck(f->stuck), w.setOnFail(to_wire(f->instead));
    w.setStopRetries(f->retries);
  }
  w.setRole(to_wire(h.role));
  if (h.open) {
    w.setOpenAct(h.open->id.value);
    w.setOpenAction(to_wire(h.open->action));
    w.setOpenDebug(to_wire(h.open->debug));
    w.setWithdrawn(h.open->withdrawn);
    w.setOpenSince(to_wire(h.open->since));
  }
  w.setDefinition(h.definition.value);
  w.setFound(h.found);
  w.setDoubtful(h.doubtful);
  w.setDebug(h.debug);
  if (!h.retired) return;
  auto retired = w.initRetired();
  retired.setVersion(h.retired->version.value);
  retired.setMax(h.retired->may.max);
  retired.setNodeMax(h.retired->may.node_max);
  retired.setPromotedMax(h.retired->may.promoted_max);
  retired.setPromotedNodeMax(h.retired->may.promoted_node_max);
  retired.setNotify(h.retired->notify);
}

void fill(wire_entry::Builder e, const assignment_key& key, const assignment& value) {
  auto w = e.initAssignment();
  w.setResource(key.resource.text);
  fill_places(w.initPlaces(list_size(value.places)), value.places);
  w.setUnplacedAt(to_wire(value.unplaced_at));
}

void fill_nodes(capnp::List<capnp::Text>::Builder list, const std::vector<node_name>& nodes) {
  for (unsigned i = 0; i < list.size(); ++i) list.set(i, nodes[i].text);
}

void fill(wire_entry::Builder e, const double_run_key& key, const double_run& value) {
  auto w = e.initDoubleRun();
  w.setResource(key.resource.text);
  w.setFoundOn(value.found_on.text);
  fill_nodes(w.initAlsoOn(list_size(value.also_on)), value.also_on);
}

void fill(wire_entry::Builder e, const attempt_key& key, const attempt& a) {
  auto w = e.initAttempt();
  w.setTarget(key.target.text);
  w.setId(a.id.value);
  w.setBoot(a.boot.value);
  w.setExecutor(a.executor.text);
  w.setSession(a.session.value);
  w.setLevel(a.level);
  w.setOpenedAt(to_wire(a.opened_at));
  w.setEnded(to_wire(a.ended));
  w.setNote(a.note);
  w.setByOperator(a.by_operator);
  w.setFailures(a.failures);
  w.setLastError(a.last_error);
  w.setTestsPlugs(a.tests_plugs);
  w.setGateWithoutOff(to_wire(a.gate_without_off));
  w.setIsTest(a.is_test);
}

void fill(wire_entry::Builder e, const failure_key& key, const failures& f) {
  auto w = e.initFailures();
  w.setResource(key.resource.text);
  w.setNode(key.node.text);
  w.setCount(f.count);
  w.setLast(to_wire(f.last));
  w.setExitCode(f.exit_code);
  w.setNote(f.note);
  TROUPE_ASSERT(f.failed_starts <= max_in_a_row && f.failed_promotes <= max_in_a_row, "more are not counted");
  w.setFailedStarts(f.failed_starts);
  w.setFailedPromotes(f.failed_promotes);
  w.setBygone(f.bygone);
  w.setWasFenced(f.died_with_it.has_value());
  if (f.died_with_it) w.setFencedAt(to_wire(stamp{*f.died_with_it}));
  w.setOperation(to_wire(f.operation));
  w.setOutput(f.output);
  w.setUnrecovered(f.unrecovered);
  w.setLostStarts(f.lost_starts);
  w.setSharedLoss(f.shared_loss);
}

void fill_claim(wire::state::StoredDirective::Builder w, const directive_key& key, const directive& d) {
  w.setKind(to_wire(key.kind));
  w.setSubject(key.subject);
  w.setRole(to_wire(d.role));
  w.setTo(d.to.text);
  w.setOwner(d.owner);
  w.setNote(d.note);
  w.setTicket(d.ticket);
  if (!key.node.empty()) w.setNode(key.node.text);
  if (d.restart) procedures_wire::write(w.initRestart(), *d.restart);
  if (d.rolling) procedures_wire::write(w.initRolling(), *d.rolling);
  w.setHasExpiry(d.expires.has_value());
  w.setExpires(d.expires ? to_wire(*d.expires) : 0);
  w.setIsTest(d.test_from.has_value());
  w.setTestFrom(d.test_from ? to_wire(*d.test_from) : 0);
  if (d.origin == command::implied_origin(key.kind, key.subject, d)) return;
  auto origin = w.initOrigin();
  origin.setKind(to_wire(d.origin.kind));
  origin.setName(d.origin.name);
  origin.setOperation(d.origin.operation.value);
}

void fill(wire_entry::Builder e, const directive_key& key, const directive& d) {
  auto w = e.initDirective();
  fill_claim(w, key, d);
  if (d.other_claims.empty()) return;
  auto others = w.initOtherClaims(list_size(d.other_claims));
  for (unsigned i = 0; i < others.size(); ++i) fill_claim(others[i], key, d.other_claims[i]);
}

void fill(wire_entry::Builder e, const client_key& key, const last_answer& a) {
  auto w = e.initAnswer();
  w.setClient(key.client.value);
  w.setSequence(a.sequence);
  w.setIndex(a.answer.index.value);
  w.setRefused(to_wire(a.answer.refused));
}

void fill(wire_entry::Builder e, const charter_key&, const charter& c) {
  auto w = e.initCharter();
  set_bytes(w.initLineage(16), c.lineage.bytes);
  w.setLevel(c.level);
  auto voters = w.initVoters(list_size(c.voters));
  for (unsigned i = 0; i < voters.size(); ++i) {
    voters[i].setNode(c.voters[i].node.text);
    voters[i].setJournal(c.voters[i].journal.value);
  }
  w.setLastChangeAt(c.last_change.at.value);
  w.setLastChangeFingerprint(c.last_change.fingerprint);
  auto losses = w.initRecentLosses(list_size(c.recent_losses));
  for (unsigned i = 0; i < losses.size(); ++i) {
    losses[i].setNode(c.recent_losses[i].node.text);
    losses[i].setAt(to_wire(c.recent_losses[i].at));
  }
}

void fill(wire_entry::Builder e, const attribute_key& key, const attribute& value) {
  auto w = e.initAttribute();
  w.setNode(key.node.text);
  w.setLasts(to_wire(key.lasts));
  w.setName(key.name);
  w.setValue(value.value);
}

void fill(wire_entry::Builder e, const notices_key& key, const notices& n) {
  auto w = e.initNotices();
  w.setResource(key.resource.text);
  w.setId(n.id.value);
  w.setOperation(to_wire(n.operation));
  fill_planned(w.initWhat(), n.what);
  fill_places(w.initActive(list_size(n.active)), n.active);
  w.setStage(to_wire(n.stage));
  w.setOfLostPrimary(n.of_lost_primary);
  auto asked = w.initAsked(list_size(n.asked));
  unsigned i = 0;
  for (auto& [node, session] : n.asked) {
    asked[i].setNode(node.text);
    asked[i++].setSession(session.value);
  }
}

void fill(wire_entry::Builder e, const calendars_key&, const calendars& c) {
  fill_calendars(e.initCalendars(), c);
}

void fill(wire_entry::Builder e, const lease_key& key, const lease& l) {
  auto w = e.initLease();
  w.setNode(key.node.text);
  w.setSession(l.session.value);
  w.setSeen(l.seen.value);
  w.setRenewed(to_wire(l.renewed));
  w.setLasts(static_cast<std::uint32_t>(l.lasts.count()));
}

void fill(wire_entry::Builder e, const succession_key& key, const succession& s) {
  auto w = e.initSuccession();
  w.setResource(key.resource.text);
  fill_planned(w.initWhat(), s.what);
}

void fill(wire_entry::Builder e, const untold_key& key, const untold& u) {
  auto w = e.initUntold();
  w.setResource(key.resource.text);
  fill_nodes(w.initGone(list_size(u.gone)), u.gone);
  if (!u.primaries.empty()) fill_nodes(w.initPrimaries(list_size(u.primaries)), u.primaries);
  if (!u.failed.empty()) fill_nodes(w.initFailed(list_size(u.failed)), u.failed);
  w.setAttempts(u.attempts);
  w.setRetryAt(to_wire(u.retry_at));
}

void fill(wire_entry::Builder e, const kept_version_key& key, const kept_version& v) {
  auto w = e.initKeptVersion();
  w.setVersion(key.version.value);
  w.setHasAt(v.at.has_value());
  if (v.at) w.setAt(to_wire(*v.at));
  w.setNode(v.node.text);
  w.setUser(v.user);
  w.setNote(v.note);
  if (v.what) config::fill(w.initWhat(), *v.what);
  if (!v.removed_requests.empty()) command::fill_restored(w.initRemovedRequests(), {v.removed_requests});
}

void fill(wire_entry::Builder e, const news_key& key, const kept_news& n) {
  auto w = e.initNews();
  w.setAt(key.at.value);
  w.setKind(to_wire(n.kind));
  w.setWhat(kj::arrayPtr(reinterpret_cast<const kj::byte*>(n.what.data()), n.what.size()));
  auto actions = w.initActions(list_size(n.actions));
  for (unsigned i = 0; i < actions.size(); ++i) actions.set(i, to_wire(n.actions[i]));
  w.setAfterGap(n.after_gap);
  w.setRests(n.rests);
  if (!n.effects.empty()) w.setEffects(operations::data_field{n.effects});
}

void fill(wire_entry::Builder e, const storage_key& key, const storage_record& record) {
  updates_wire::write(e.initStorage(), key.node, record);
}

void fill(wire_entry::Builder e, const findings_key& key, const findings_record& record) {
  findings_wire::write(e.initFindings(), {key.node, {}, key.source, record.items});
}
void fill(wire_entry::Builder e, const delayed_key& key, const command::delayed_value& record) {
  findings_wire::write(e.initDelayed(), {key.node, key.name, record});
}
void fill(wire_entry::Builder e, const token_key&, const token_record& record) {
  updates_wire::write(e.initToken(), record);
}
void fill(wire_entry::Builder e, const plug_key& key, const plug_record& record) {
  updates_wire::write(e.initPlug(), key, record);
}
void fill(wire_entry::Builder e, const address_lease_key& key, const address::lease_record& record) {
  auto w = e.initAddressLease();
  w.setNode(key.node.text);
  w.setValue(embedded::as_data(record));
}
void fill(wire_entry::Builder e, const tracking_key& key, const address::tracking_results& record) {
  auto w = e.initTracking();
  w.setNode(key.node.text);
  w.setValue(embedded::as_data(record));
}
void fill(wire_entry::Builder e, const outage_key&, const outages::record& record) {
  e.setOutage(embedded::as_data(record));
}
void fill(wire_entry::Builder e, const availability_key&, const outages::availability& record) {
  e.setAvailability(embedded::as_data(record));
}
void fill(wire_entry::Builder e, const absence_key&, const outages::absence& record) {
  e.setAbsence(embedded::as_data(record));
}
void fill(wire_entry::Builder e, const quorum_gap_key&, const outages::quorum_gap& record) {
  e.setQuorumGap(embedded::as_data(record));
}
void fill(wire_entry::Builder e, const sync_set_key&, const replication::sync_set& record) {
  e.setSyncSet(embedded::as_data(record));
}
void fill(wire_entry::Builder e, const replica_scores_key&, const replication::replica_scores& record) {
  e.setReplicaScores(embedded::as_data(record));
}
void fill(wire_entry::Builder e, const former_findings_key& key, const former_findings& record) {
  auto w = e.initFormerFindings();
  findings_wire::write(w.initFindings(), {key.node, {}, key.source, record.items});
  w.setDue(record.due.time_since_epoch().count());
}
void fill(wire_entry::Builder e, const operation_key&, const operations::record& record) {
  e.setOperation(operations::as_data(record));
}
void fill(wire_entry::Builder e, const evacuation_key&, const command::evacuation& record) {
  updates_wire::write(e.initEvacuation(), record);
}

void fill(wire_entry::Builder e, const ticket_key& key, const ticket_record& record) {
  updates_wire::write(e.initTicket(), {key.name, record.state});
}

void fill(wire_entry::Builder e, const fork_key& key, const fork_record& record) {
  auto w = e.initFork();
  w.setNode(key.node.text);
  w.setJournal(record.journal.value);
}

void fill(wire_entry::Builder e, const alert_progress_key& key, const command::alert_position& position) {
  updates_wire::write(e.initAlertProgress(), {key.alert, position});
}

void fill(wire_entry::Builder e, const cleanup_key&, const last_cleanup& record) {
  auto w = e.initCleanup();
  w.setAt(record.at.value);
  w.setResource(record.resource.text);
}

void fill(wire_entry::Builder e, const recovery_key&, const recovery_record& record) {
  updates_wire::write(e.initRecovery(), record);
}

void fill(wire_entry::Builder e, const clock_history_key&, const clock_history& record) {
  auto list = e.initClockHistory(list_size(record.periods));
  for (unsigned i = 0; i < list.size(); ++i) {
    list[i].setUntil(to_wire(record.periods[i].until));
    list[i].setAhead(record.periods[i].ahead.count());
  }
}

void fill_record(wire_entry::Builder e, const record_view& record) {
  std::visit([&](auto view) { fill(e, *view.first, *view.second); }, record);
}

} // namespace

byte_buffer encode_record(const record_view& record) {
  return encode_canonical<wire_entry>([&](wire_entry::Builder e) { fill_record(e, record); });
}

byte_buffer encode_entries(const snapshot_header& header, const std::vector<snapshot_entry>& entries) {
  return encode_canonical<wire_snapshot>([&](wire_snapshot::Builder b) {
    b.setIndex(header.index.value);
    b.setNow(to_wire(header.now));
    auto list = b.initEntries(list_size(entries));
    for (unsigned i = 0; i < list.size(); ++i) {
      list[i].setVersion(entries[i].version.value);
      list[i].setWhy(to_wire(entries[i].why));
      list[i].setCause(entries[i].cause.value);
      fill_record(list[i], entries[i].record);
    }
    set_bytes(b.initDigest(list_size(header.content)), header.content);
  });
}

} // namespace troupe::cluster::canonical
