#include "messages/command/directive_owners.hpp"
#include "messages/command/record_codec.hpp"
#include "messages/command/record_wire.hpp"
#include "messages/embedded/wire.hpp"
#include "messages/operations/wire.hpp"
#include "messages/wire_format.hpp"

namespace troupe::cluster::canonical {

using wire_entry = wire::state::Entry;
using wire_snapshot = wire::state::Snapshot;

namespace {

void fill(wire_entry::Builder e, const configuration_key&, const configuration& value) {
  auto w = e.initConfiguration();
  config::fill(w.initValue(), value.value);
  auto list = w.initResources(list_size(value.resources));
  unsigned i = 0;
  for (auto& [name, each] : value.resources)
    binding::write(list[i++], binding::map_entry<resource_name, standing>{name, each});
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
  if (m.host != command::host_status{}) binding::write(w.initHost(), m.host);
}

void fill(wire_entry::Builder e, const inventory_key& key, const inventory& record) {
  binding::write(e.initInventory(), key, record);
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
    if (r->unready) binding::write(w.initUnready(), *r->unready);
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
  if (h.retired) binding::write(w.initRetired(), *h.retired);
}

void fill(wire_entry::Builder e, const assignment_key& key, const assignment& record) {
  binding::write(e.initAssignment(), key, record);
}

void fill(wire_entry::Builder e, const double_run_key& key, const double_run& record) {
  binding::write(e.initDoubleRun(), key, record);
}

void fill(wire_entry::Builder e, const attempt_key& key, const attempt& record) {
  binding::write(e.initAttempt(), key, record);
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
  if (d.restart) binding::write(w.initRestart(), *d.restart);
  if (d.rolling) binding::write(w.initRolling(), *d.rolling);
  w.setHasExpiry(d.expires.has_value());
  w.setExpires(d.expires ? to_wire(*d.expires) : 0);
  w.setIsTest(d.test_from.has_value());
  w.setTestFrom(d.test_from ? to_wire(*d.test_from) : 0);
  if (d.origin != command::implied_origin(key.kind, key.subject, d)) binding::write(w.initOrigin(), d.origin);
}

void fill(wire_entry::Builder e, const directive_key& key, const directive& d) {
  auto w = e.initDirective();
  fill_claim(w, key, d);
  if (d.other_claims.empty()) return;
  auto others = w.initOtherClaims(list_size(d.other_claims));
  for (unsigned i = 0; i < others.size(); ++i) fill_claim(others[i], key, d.other_claims[i]);
}

void fill(wire_entry::Builder e, const client_key& key, const last_answer& record) {
  binding::write(e.initAnswer(), key, record);
}

void fill(wire_entry::Builder e, const charter_key&, const charter& record) {
  binding::write(e.initCharter(), record);
}

void fill(wire_entry::Builder e, const attribute_key& key, const attribute& record) {
  binding::write(e.initAttribute(), key, record);
}

void fill(wire_entry::Builder e, const notices_key& key, const notices& record) {
  binding::write(e.initNotices(), key, record);
}

void fill(wire_entry::Builder e, const calendars_key&, const calendars& record) {
  binding::write(e.initCalendars(), record);
}

void fill(wire_entry::Builder e, const lease_key& key, const lease& record) {
  binding::write(e.initLease(), key, record);
}

void fill(wire_entry::Builder e, const succession_key& key, const succession& record) {
  binding::write(e.initSuccession(), key, record);
}

void fill(wire_entry::Builder e, const untold_key& key, const untold& record) {
  binding::write(e.initUntold(), key, record);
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
  if (!v.removed_requests.empty()) binding::write(w.initRemovedRequests(), command::restored_state{v.removed_requests});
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
  binding::write(e.initStorage(), key, record);
}

void fill(wire_entry::Builder e, const findings_key& key, const findings_record& record) {
  binding::write(e.initFindings(), command::findings_changed{key.node, {}, key.source, record.items});
}
void fill(wire_entry::Builder e, const delayed_key& key, const command::delayed_value& record) {
  command::fill_delayed(e.initDelayed(), {key.node, key.name, record});
}
void fill(wire_entry::Builder e, const token_key&, const token_record& record) {
  binding::write(e.initToken(), record);
}
void fill(wire_entry::Builder e, const plug_key& key, const plug_record& record) {
  auto w = e.initPlug();
  w.setTarget(key.target.text);
  w.setDevice(key.device.text);
  if (record.distrust) {
    w.setDistrustedSince(record.distrust->since.value);
    w.setIdentity(record.distrust->identity);
    w.setSurvivedOff(record.distrust->survived_off);
    w.setVictimsUntil(record.distrust->victims_until.time_since_epoch().count());
    w.setWentDownWith(record.distrust->went_down_with.text);
    w.setLostBoot(record.distrust->lost_boot.value);
  }
  if (record.power_on) {
    w.setPowerOnSince(record.power_on->since.value);
    w.setExecutor(record.power_on->executor.text);
    w.setFailures(record.power_on->failures);
    w.setLastError(record.power_on->last_error);
  }
  w.setSeenOn(record.seen_on);
  w.setProven(record.proven);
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
void fill(wire_entry::Builder e, const steady_clock_key&, const outages::steady_clock& record) {
  e.setSteadyClock(embedded::as_data(record));
}
void fill(wire_entry::Builder e, const availability_log_key&, const outages::availability_log& record) {
  e.setAvailabilityLog(embedded::as_data(record));
}
void fill(wire_entry::Builder e, const incident_key&, const incident& record) {
  binding::write(e.initIncident(), record);
}
void fill(wire_entry::Builder e, const sync_set_key&, const replication::sync_set& record) {
  e.setSyncSet(embedded::as_data(record));
}
void fill(wire_entry::Builder e, const replica_scores_key&, const replication::replica_scores& record) {
  e.setReplicaScores(embedded::as_data(record));
}
void fill(wire_entry::Builder e, const former_findings_key& key, const former_findings& record) {
  auto w = e.initFormerFindings();
  binding::write(w.initFindings(), command::findings_changed{key.node, {}, key.source, record.items});
  w.setDue(record.due.time_since_epoch().count());
}
void fill(wire_entry::Builder e, const operation_key&, const operations::record& record) {
  e.setOperation(operations::as_data(record));
}
void fill(wire_entry::Builder e, const evacuation_key&, const command::evacuation& record) {
  binding::write(e.initEvacuation(), record);
}

void fill(wire_entry::Builder e, const ticket_key& key, const ticket_record& record) {
  binding::write(e.initTicket(), key, record);
}

void fill(wire_entry::Builder e, const fork_key& key, const fork_record& record) {
  binding::write(e.initFork(), key, record);
}

void fill(wire_entry::Builder e, const alert_progress_key& key, const command::alert_position& position) {
  binding::write(e.initAlertProgress(), command::alert_progress{key.alert, position});
}

void fill(wire_entry::Builder e, const cleanup_key&, const last_cleanup& record) {
  binding::write(e.initCleanup(), record);
}

void fill(wire_entry::Builder e, const recovery_key&, const recovery_record& record) {
  binding::write(e.initRecovery(), record);
}

void fill(wire_entry::Builder e, const clock_history_key&, const clock_history& record) {
  binding::write_each(e.initClockHistory(list_size(record.periods)), record.periods);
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
