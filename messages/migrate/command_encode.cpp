#include "messages/legacy/command_forms.hpp"
#include "messages/legacy/command_parts.hpp"
#include "messages/legacy/config_wire.hpp"
#include "messages/legacy/legacy.hpp"

namespace troupe::command::legacy {

using namespace legacy_parts;
using wire_command = wire::legacy_command::Command;

namespace {

void fill(wire_command::Builder b, const node_joined& c) {
  auto j = b.initNodeJoined();
  j.setNode(c.node.text);
  set_bytes(j.initMachine(static_cast<unsigned>(c.machine.bytes.size())), c.machine.bytes);
  set_bytes(j.initBoot(static_cast<unsigned>(c.boot.bytes.size())), c.boot.bytes);
  j.setReplaces(c.replaces.value);
  j.setMaxLevel(c.max_level);
}
void fill(wire_command::Builder b, const node_left& c) {
  auto w = b.initNodeLeft();
  w.setNode(c.node.text);
  w.setSession(c.session.value);
}
void fill(wire_command::Builder b, const detach& c) {
  auto w = b.initDetach();
  w.setNode(c.node.text);
  w.setSession(c.session.value);
  w.setUntil(to_wire(c.until));
}
void fill(wire_command::Builder b, const suspected& c) {
  auto w = b.initSuspected();
  w.setNode(c.node.text);
  w.setSession(c.session.value);
  w.setLifted(c.lifted);
  w.setEvidence(c.evidence);
}
void fill(wire_command::Builder b, const node_lost& c) {
  auto w = b.initNodeLost();
  w.setNode(c.node.text);
  w.setSession(c.session.value);
  w.setEvidence(c.evidence);
}
void fill(wire_command::Builder b, const config_set& c) {
  if (!c.note.empty()) {
    auto w = b.initConfigSetNoted();
    w.setReplaces(c.replaces.value);
    config::legacy::fill(w.initConfiguration(), c.configuration);
    w.setNote(c.note);
    return;
  }
  auto w = b.initConfigSet();
  w.setReplaces(c.replaces.value);
  config::legacy::fill(w.initConfiguration(), c.configuration);
}
void fill(wire_command::Builder b, const directive& c) {
  auto w = b.initDirective();
  w.setKind(to_wire(c.kind));
  w.setSubject(c.subject);
  w.setLifted(c.lifted);
  w.setRole(to_wire(c.role));
  w.setTo(c.to.text);
  w.setNote(compat::stored_note(c));
  w.setHasExpiry(c.expires.has_value());
  w.setExpires(c.expires ? to_wire(*c.expires) : 0);
}
void fill(wire_command::Builder b, const cleanup& c) {
  auto w = b.initCleanup();
  w.setResource(c.resource.text);
  w.setNode(c.node.text);
}
void fill(wire_command::Builder b, const assigned& c) {
  auto list = b.initAssigned(list_size(c.items));
  for (unsigned i = 0; i < list.size(); ++i) {
    list[i].setResource(c.items[i].resource.text);
    fill_places(list[i].initPlaces(list_size(c.items[i].places)), c.items[i].places);
  }
}
void fill(wire::legacy_command::Cell::Builder w, const cell& c) {
  w.setResource(c.resource.text);
  w.setOrdinal(c.ordinal);
  w.setNode(c.node.text);
}
void fill(wire_command::Builder b, const act& c) {
  auto w = b.initAct();
  fill(w.initAt(), c.at);
  w.setAction(to_wire(c.action));
  w.setSession(c.session.value);
  auto stored = compat::stored_preconditions(c);
  auto ifs = w.initIfs(list_size(stored));
  for (unsigned i = 0; i < ifs.size(); ++i) {
    ifs[i].setKind(to_wire(stored[i].kind));
    ifs[i].setResource(stored[i].resource.text);
    ifs[i].setOrdinal(stored[i].ordinal);
    ifs[i].setNode(stored[i].node.text);
    ifs[i].setVersion(stored[i].version.value);
  }
}
void fill(wire_command::Builder b, const withdraw& c) {
  auto w = b.initWithdraw();
  fill(w.initAt(), c.at);
  w.setAct(c.act.value);
}

void fill_item(wire::legacy_command::ReportItem::Builder w, const act_done& c) {
  w.setResource(c.resource.text);
  w.setOrdinal(c.ordinal);
  w.setExitCode(c.exit_code);
  w.setNote(c.note);
  auto done = w.initActDone();
  done.setAct(c.act.value);
  done.setEnd(to_wire(c.end));
}
void fill_item(wire::legacy_command::ReportItem::Builder w, const probed& c) {
  w.setResource(c.resource.text);
  w.setOrdinal(c.ordinal);
  w.setExitCode(c.exit_code);
  w.setProbed(to_wire(c.found));
}
void fill_item(wire::legacy_command::ReportItem::Builder w, const monitored& c) {
  w.setResource(c.resource.text);
  w.setOrdinal(c.ordinal);
  w.setExitCode(c.exit_code);
  w.setNote(c.note);
  w.setMonitored(c.healthy);
  w.setOnFail(to_wire(c.on_fail));
}
void fill_item(wire::legacy_command::ReportItem::Builder w, const notified& c) {
  w.setResource(c.resource.text);
  w.setOrdinal(c.ordinal);
  auto n = w.initNotified();
  n.setRound(c.round.value);
  n.setStage(to_wire(c.stage));
}
void fill_item(wire::legacy_command::ReportItem::Builder, const reloaded&) {
  TROUPE_ASSERT(false, "a reload needs feature::reload_agent");
}
void fill_item(wire::legacy_command::ReportItem::Builder, const checked&) {
  TROUPE_ASSERT(false, "a check result needs feature::readiness");
}
void fill_item(wire::legacy_command::ReportItem::Builder, const replication::report&) {
  TROUPE_ASSERT(false, "the report needs feature::positions");
}
void fill(wire_command::Builder b, const report& c) {
  auto w = b.initReport();
  w.setNode(c.node.text);
  w.setSession(c.session.value);
  w.setNumber(c.number);
  auto items = w.initItems(list_size(c.items));
  for (unsigned i = 0; i < items.size(); ++i) std::visit([&](auto& item) { fill_item(items[i], item); }, c.items[i]);
}

void fill(wire_command::Builder b, const fence_attempt& c) {
  auto w = b.initFenceAttempt();
  w.setTarget(c.target.text);
  w.setBoot(c.boot.value);
  w.setExecutor(c.executor.text);
  w.setSession(c.session.value);
  w.setLevel(c.level);
}
void fill(wire_command::Builder b, const fence_failed& c) {
  auto w = b.initFenceFailed();
  w.setTarget(c.target.text);
  w.setAttempt(c.attempt.value);
  w.setNote(c.note);
}
void fill(wire_command::Builder b, const fence_proof& c) {
  auto w = b.initFenceProof();
  w.setTarget(c.target.text);
  w.setBoot(c.boot.value);
  w.setKind(to_wire(c.kind));
  w.setAttempt(c.attempt.value);
  w.setNote(c.note);
}
void fill(wire_command::Builder b, const lease& c) {
  auto w = b.initLease();
  w.setNode(c.node.text);
  w.setSession(c.session.value);
  w.setSeen(c.seen.value);
  w.setLasts(static_cast<std::uint32_t>(c.lasts.count()));
}
void fill(wire_command::Builder b, const attributes& c) {
  auto list = b.initAttributes(list_size(c.items));
  for (unsigned i = 0; i < list.size(); ++i) fill_attribute(list[i], c.items[i]);
}
void fill(wire_command::Builder b, const notice_begun& c) {
  auto w = b.initNoticeBegun();
  w.setResource(c.resource.text);
  w.setOperation(to_wire(c.operation));
  fill_planned(w.initWhat(), c.what);
}
void fill(wire_command::Builder b, const notice_turned& c) {
  auto w = b.initNoticeTurned();
  w.setResource(c.resource.text);
  w.setRound(c.round.value);
  w.setFrom(to_wire(c.from));
}
void fill(wire_command::Builder b, const level_set& c) {
  b.setLevelSet(c.level);
}
void fill(wire_command::Builder b, const calendars& c) {
  fill_calendars(b.initCalendars(), c);
}
void fill(wire_command::Builder b, const voters_elected& c) {
  auto list = b.initVotersElected(list_size(c.voters));
  for (unsigned i = 0; i < list.size(); ++i) {
    list[i].setNode(c.voters[i].node.text);
    list[i].setJournal(c.voters[i].journal.value);
  }
}
void fill(wire_command::Builder b, const tick&) {
  b.setTick();
}
void fill(wire_command::Builder b, const denied& c) {
  c.lapsed ? b.setLapsed(c.what) : b.setDenied(c.what);
}

template <class Body>
  requires requires(const Body& typed) { compat::stored_form(typed); }
void fill(wire_command::Builder b, const Body& c) {
  fill(b, compat::stored_form(c));
}

// All commands that are newer than this encoding. Their features keep them out of a log below level 9.
template <class Body>
void fill(wire_command::Builder, const Body&) {
  TROUPE_ASSERT(false, "the command has no encoding below level 9");
}

// Of a Provenance, or of what begins like one.
template <class Builder>
void fill_provenance(Builder w, const provenance& p) {
  w.setLevel(p.level);
  w.setAt(to_wire(p.at));
  auto causes = w.initCauses(list_size(p.causes));
  for (unsigned i = 0; i < causes.size(); ++i) causes.set(i, p.causes[i].value);
  w.setWhy(to_wire(p.why));
  auto by = w.initBy();
  by.setNode(p.by.node.text);
  by.setIsUser(p.by.user.has_value());
  by.setUser(p.by.user.value_or(""));
  w.setClient(p.client.value);
  w.setSequence(p.sequence);
}

// The first pointer of a command is that to its provenance.
void fill(wire_command::Builder b, const provenance& p) {
  if (p.patience.count() == 0 && p.read_to == log_index{}) return fill_provenance(b.initFrom(), p);
  auto w = capnp::AnyStruct::Builder(wire_command::Builder(b))
               .getPointerSection()[0]
               .initAs<wire::legacy_command::CarriedProvenance>();
  fill_provenance(w, p);
  w.setPatience(static_cast<std::uint32_t>(p.patience.count()));
  w.setReadTo(p.read_to.value);
}

} // namespace

byte_buffer encode(const command& c) {
  return encode_message<wire_command>([&](wire_command::Builder b) {
    fill(b, compat::stored_provenance(c));
    std::visit([&](auto& what) { fill(b, what); }, c.what);
  });
}

} // namespace troupe::command::legacy
