#include "messages/command/attribute_forms.hpp"
#include "messages/legacy/attempt_note.hpp"
#include "messages/legacy/command_parts.hpp"
#include "messages/legacy/config_wire.hpp"
#include "messages/legacy/legacy.hpp"

#include <legacy_state.capnp.h>

namespace troupe::cluster::legacy {

using namespace legacy_parts;
using wire_entry = wire::legacy_state::Entry;
using wire_snapshot = wire::legacy_state::Snapshot;

namespace {

void fill(wire_entry::Builder e, const configuration_key&, const configuration& value) {
  auto w = e.initConfiguration();
  config::legacy::fill(w.initValue(), value.value);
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
  }
}

void fill(wire_entry::Builder e, const definition_key& key, const definition& value) {
  auto w = e.initDefinition();
  w.setResource(key.resource.text);
  w.setDefinedAt(key.defined_at.value);
  config::legacy::fill(w.initValue(), value);
}

// Presence: its number on the wire is its place in the variant.
void fill_presence(wire::legacy_state::Member::Builder w, const presence& here) {
  w.setPresence(static_cast<std::uint8_t>(here.index()));
  if (auto* d = std::get_if<detached>(&here)) w.setSince(to_wire(d->until));
  if (auto* u = std::get_if<under_suspicion>(&here)) w.setSince(to_wire(u->since)), w.setEvidence(u->evidence);
  if (auto* l = std::get_if<lost>(&here)) w.setSince(to_wire(l->since)), w.setEvidence(l->evidence);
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
  if (auto* s = std::get_if<starting>(&h.now)) w.setFlag(s->arriving);
  if (auto* r = std::get_if<running>(&h.now)) {
    w.setExitCode(r->exit_code), w.setFlag(r->healthy);
    if (r->to_demote) w.setInstead(to_wire(config::consequence::demote));
  }
  if (auto* f = std::get_if<failed>(&h.now)) w.setExitCode(f->exit_code), w.setFlag(f->demote);
  if (auto* f = std::get_if<stop_failed>(&h.now))
    w.setExitCode(f->exit_code), w.setFlag(f->stuck), w.setInstead(to_wire(f->instead));
  w.setRole(to_wire(h.role));
  if (h.open) {
    w.setOpenAct(h.open->id.value);
    w.setOpenAction(to_wire(h.open->action));
    w.setWithdrawn(h.open->withdrawn);
    w.setOpenSince(to_wire(h.open->since));
  }
  w.setDefinition(h.definition.value);
  w.setFound(h.found);
  w.setDoubtful(h.doubtful);
}

void fill(wire_entry::Builder e, const assignment_key& key, const assignment& value) {
  auto w = e.initAssignment();
  w.setResource(key.resource.text);
  fill_places(w.initPlaces(list_size(value.places)), value.places);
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
  w.setNote(attempt_note(a));
}

void fill(wire_entry::Builder e, const failure_key& key, const failures& f) {
  auto w = f.bygone == 0 ? e.initFailures() : e.initFailuresWithPast().initAll();
  if (f.bygone != 0) e.getFailuresWithPast().setBygone(f.bygone);
  w.setResource(key.resource.text);
  w.setNode(key.node.text);
  w.setCount(f.count);
  w.setLast(to_wire(f.last));
  w.setExitCode(f.exit_code);
  w.setNote(f.note);
  TROUPE_ASSERT(f.failed_starts <= max_in_a_row && f.failed_promotes <= max_in_a_row, "more are not counted");
  w.setFailedStarts(static_cast<std::uint16_t>(f.failed_starts));
  w.setFailedPromotes(static_cast<std::uint16_t>(f.failed_promotes));
  if (f.died_with_it) w.setDiedWithIt(static_cast<std::uint32_t>(f.died_with_it->time_since_epoch().count()));
}

void fill(wire_entry::Builder e, const directive_key& key, const directive& d) {
  auto w = e.initDirective();
  w.setKind(to_wire(key.kind));
  w.setSubject(key.subject);
  w.setRole(to_wire(d.role));
  w.setTo(d.to.text);
  w.setOwner(d.owner);
  w.setNote(d.note);
  w.setHasExpiry(d.expires.has_value());
  w.setExpires(d.expires ? to_wire(*d.expires) : 0);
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
  auto gone = w.initGone(list_size(u.gone));
  for (unsigned i = 0; i < gone.size(); ++i) gone.set(i, u.gone[i].text);
}

void fill(wire_entry::Builder e, const kept_version_key& key, const kept_version& v) {
  auto w = e.initKeptVersion();
  w.setVersion(key.version.value);
  w.setHasAt(v.at.has_value());
  if (v.at) w.setAt(to_wire(*v.at));
  w.setNode(v.node.text);
  w.setUser(v.user);
  w.setNote(v.note);
  if (v.what) config::legacy::fill(w.initWhat(), *v.what);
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
}

template <compat::has_attribute_form Key>
void fill(wire_entry::Builder e, const Key& key, const record_of_t<Key>& record) {
  fill(e, compat::attribute_key_of(key), attribute{compat::attribute_text(record)});
}

void fill(wire_entry::Builder, const clock_history_key&, const clock_history&) {
  TROUPE_ASSERT(false, "the clock history needs feature::stable_dates");
}

void fill(wire_entry::Builder, const plug_key&, const plug_record&) {
  TROUPE_ASSERT(false, "the record needs feature::plug_records");
}
void fill(wire_entry::Builder, const address_lease_key&, const address::lease_record&) {
  TROUPE_ASSERT(false, "the record needs feature::addresses");
}
void fill(wire_entry::Builder, const tracking_key&, const address::tracking_results&) {
  TROUPE_ASSERT(false, "the record needs feature::addresses");
}
template <class Key>
  requires std::is_same_v<Key, outage_key> || std::is_same_v<Key, availability_key> ||
           std::is_same_v<Key, absence_key> || std::is_same_v<Key, former_findings_key> ||
           std::is_same_v<Key, quorum_gap_key> || std::is_same_v<Key, sync_set_key> ||
           std::is_same_v<Key, replica_scores_key> || std::is_same_v<Key, double_run_key>
void fill(wire_entry::Builder, const Key&, const record_of_t<Key>&) {
  TROUPE_ASSERT(false, "the record needs level 12 or later");
}
void fill(wire_entry::Builder, const operation_key&, const operations::record&) {
  TROUPE_ASSERT(false, "the record needs feature::operations");
}
void fill(wire_entry::Builder, const token_key&, const token_record&) {
  TROUPE_ASSERT(false, "a token needs feature::enrollment");
}
void fill(wire_entry::Builder, const findings_key&, const findings_record&) {
  TROUPE_ASSERT(false, "the record needs feature::node_findings");
}
void fill(wire_entry::Builder, const delayed_key&, const command::delayed_value&) {
  TROUPE_ASSERT(false, "the record needs feature::attribute_dampening");
}
void fill(wire_entry::Builder, const evacuation_key&, const command::evacuation&) {
  TROUPE_ASSERT(false, "an evacuation needs feature::evacuation");
}

void fill_record(wire_entry::Builder e, const record_view& record) {
  std::visit([&](auto view) { fill(e, *view.first, *view.second); }, record);
}

} // namespace

byte_buffer encode_record(const record_view& record) {
  return encode_message<wire_entry>([&](wire_entry::Builder e) { fill_record(e, record); });
}

byte_buffer encode_entries(const snapshot_header& header, const std::vector<snapshot_entry>& entries) {
  return encode_message<wire_snapshot>([&](wire_snapshot::Builder b) {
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

} // namespace troupe::cluster::legacy
