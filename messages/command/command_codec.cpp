#include "messages/command/command_codec.hpp"

#include "messages/command/command_wire.hpp"
#include "messages/command/procedures_wire.hpp"
#include "messages/command/findings_wire.hpp"
#include "messages/command/updates_wire.hpp"
#include "messages/config/config_wire.hpp"
#include "messages/embedded/wire.hpp"
#include "messages/migrate/level_8.hpp"
#include "messages/operations/wire.hpp"
#include "messages/wire_format.hpp"

#include <algorithm>

namespace troupe::command {

namespace {

using wire_command = wire::command::Command;

// --- to the wire: one function a body ---

std::uint32_t saturated(std::chrono::milliseconds span) {
  return static_cast<std::uint32_t>(std::clamp<std::int64_t>(span.count(), 0, UINT32_MAX));
}

void fill(wire_command::Builder b, const node_joined& c) {
  auto j = b.initNodeJoined();
  j.setNode(c.node.text);
  set_bytes(j.initMachine(static_cast<unsigned>(c.machine.bytes.size())), c.machine.bytes);
  set_bytes(j.initBoot(static_cast<unsigned>(c.boot.bytes.size())), c.boot.bytes);
  j.setReplaces(c.replaces.value);
  j.setMaxLevel(c.max_level);
  j.setLastContact(c.last_contact.time_since_epoch().count());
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
  w.setSilence(saturated(c.silence));
  w.setOffPlugs(c.off_plugs);
  w.setNode(c.node.text);
  w.setSession(c.session.value);
  w.setEvidence(c.evidence);
}
void fill_patch(wire::command::ConfigPatch::Builder w, const config::patch& p) {
  config::fill(w.initRest(), p.rest);
  auto runs = w.initKept(list_size(p.kept));
  for (unsigned i = 0; i < runs.size(); ++i) {
    runs[i].setList(to_wire(p.kept[i].list));
    runs[i].setAt(p.kept[i].at);
    runs[i].setFrom(p.kept[i].from);
    runs[i].setCount(p.kept[i].count);
  }
}
void fill_config_set(wire::command::ConfigSet::Builder w, const config_set& c) {
  w.setReplaces(c.replaces.value);
  if (c.patch)
    fill_patch(w.initPatch(), *c.patch);
  else
    config::fill(w.initConfiguration(), c.configuration);
  if (c.restored != restored_state{}) fill_restored(w.initRestored(), c.restored);
  w.setNote(c.note);
  if (!c.token.empty()) w.setToken(c.token.text);
  if (c.reloadable.empty()) return;
  auto names = w.initReloadable(list_size(c.reloadable));
  for (unsigned i = 0; i < names.size(); ++i) names.set(i, c.reloadable[i].text);
}
void fill(wire_command::Builder b, const config_set& c) { fill_config_set(b.initConfigSet(), c); }
void fill(wire_command::Builder b, const address_report& c) { b.setAddressReport(embedded::as_data(c)); }
void fill(wire_command::Builder b, const operation_requested& c) { b.setOperationRequested(operations::as_data(c)); }
void fill(wire_command::Builder b, const operation_cancelled& c) { b.setOperationCancelled(operations::as_data(c)); }
void fill(wire_command::Builder b, const operation_reported& c) { b.setOperationReported(operations::as_data(c)); }
void fill(wire_command::Builder b, const operation_advanced& c) {
  auto w = b.initOperationAdvanced();
  w.setId(c.id.value);
  w.setVersion(c.version.value);
  w.setNext(operations::as_data(c.next));
  if (c.configuration) fill_config_set(w.initConfiguration(), *c.configuration);
}
void fill_directive(wire::command::Directive::Builder w, const directive& c) {
  w.setKind(to_wire(c.kind));
  w.setSubject(c.subject);
  w.setLifted(c.lifted);
  w.setRole(to_wire(c.role));
  w.setTo(c.to.text);
  w.setNote(c.note);
  w.setHasExpiry(c.expires.has_value());
  w.setExpires(c.expires ? to_wire(*c.expires) : 0);
  w.setHasBoot(c.boot.has_value());
  if (c.boot) w.setBoot(c.boot->value);
  w.setTicket(c.ticket);
  if (!c.node.empty()) w.setNode(c.node.text);
  if (c.rolling) procedures_wire::write(w.initRolling(), *c.rolling);
  w.setFenceMode(to_wire(c.mode));
}
void fill(wire_command::Builder b, const directive& c) { fill_directive(b.initDirective(), c); }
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
void fill(wire::command::Cell::Builder w, const cell& c) {
  w.setResource(c.resource.text);
  w.setOrdinal(c.ordinal);
  w.setNode(c.node.text);
}
void fill(wire_command::Builder b, const act& c) {
  auto w = b.initAct();
  fill(w.initAt(), c.at);
  w.setAction(to_wire(c.action));
  w.setSession(c.session.value);
  w.setDebug(to_wire(c.debug));
  if (c.migrate_to) w.setMigrateTo(c.migrate_to->text);
  auto ifs = w.initIfs(list_size(c.ifs));
  for (unsigned i = 0; i < ifs.size(); ++i) {
    ifs[i].setKind(to_wire(c.ifs[i].kind));
    ifs[i].setResource(c.ifs[i].resource.text);
    ifs[i].setOrdinal(c.ifs[i].ordinal);
    ifs[i].setNode(c.ifs[i].node.text);
    ifs[i].setVersion(c.ifs[i].version.value);
  }
}
void fill(wire_command::Builder b, const withdraw& c) {
  auto w = b.initWithdraw();
  fill(w.initAt(), c.at);
  w.setAct(c.act.value);
}

void fill_call(wire::command::ReportItem::Builder item, const call_details& c) {
  if (c == call_details{}) return;
  auto w = item.initCall();
  w.setEnd(to_wire(c.end));
  w.setElapsed(saturated(c.elapsed));
  w.setInterval(saturated(c.interval));
  w.setExpectedExitCode(c.expected_exit_code);
  if (!c.output.empty()) w.setOutput(c.output);
  w.setServedUntil(c.served_until.time_since_epoch().count());
}
void fill_item(wire::command::ReportItem::Builder w, const act_done& c) {
  w.setResource(c.resource.text);
  w.setOrdinal(c.ordinal);
  w.setExitCode(c.exit_code);
  fill_call(w, c.call);
  w.setNote(c.note);
  auto done = w.initActDone();
  done.setAct(c.act.value);
  done.setEnd(to_wire(c.end));
}
void fill_item(wire::command::ReportItem::Builder w, const probed& c) {
  w.setResource(c.resource.text);
  w.setOrdinal(c.ordinal);
  w.setExitCode(c.exit_code);
  fill_call(w, c.call);
  w.setProbed(to_wire(c.found));
}
void fill_item(wire::command::ReportItem::Builder w, const monitored& c) {
  w.setResource(c.resource.text);
  w.setOrdinal(c.ordinal);
  w.setExitCode(c.exit_code);
  fill_call(w, c.call);
  w.setNote(c.note);
  w.setMonitored(c.healthy);
  w.setOnFail(to_wire(c.on_fail));
}
void fill_item(wire::command::ReportItem::Builder w, const notified& c) {
  w.setResource(c.resource.text);
  w.setOrdinal(c.ordinal);
  auto n = w.initNotified();
  n.setRound(c.round.value);
  n.setStage(to_wire(c.stage));
  n.setFailed(c.failed);
}
void fill_item(wire::command::ReportItem::Builder w, const replication::report& c) {
  w.setResource(c.resource.text);
  w.setReplication(embedded::as_data(c));
}
void fill_item(wire::command::ReportItem::Builder w, const reloaded& c) {
  w.setResource(c.resource.text);
  w.setOrdinal(c.ordinal);
  w.setExitCode(c.exit_code);
  fill_call(w, c.call);
  w.setNote(c.note);
  auto r = w.initReloaded();
  r.setDefinition(c.definition.value);
  r.setOk(c.ok);
}
void fill_item(wire::command::ReportItem::Builder w, const checked& c) {
  w.setResource(c.resource.text);
  w.setOrdinal(c.ordinal);
  w.setExitCode(c.exit_code);
  fill_call(w, c.call);
  w.setNote(c.note);
  w.setOnFail(to_wire(c.on_fail));
  auto check = w.initChecked();
  check.setWait(c.wait.value);
  check.setAfter(to_wire(c.after));
  check.setResult(to_wire(c.result));
}
void fill(wire_command::Builder b, const report& c) {
  auto w = b.initReport();
  w.setNode(c.node.text);
  w.setSession(c.session.value);
  w.setNumber(c.number);
  auto items = w.initItems(list_size(c.items));
  for (unsigned i = 0; i < items.size(); ++i)
    std::visit([&](auto& item) { fill_item(items[i], item); }, c.items[i]);
  if (c.host) fill_host(w.initHost(), *c.host);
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
  w.setSentNoOff(c.sent_no_off);
  w.setTarget(c.target.text);
  w.setAttempt(c.attempt.value);
  w.setNote(c.note);
}
void fill(wire_command::Builder b, const fence_proof& c) {
  auto w = b.initFenceProof();
  w.setTestedPlugs(c.tested_plugs);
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
void fill(wire_command::Builder b, const secret_copies& c) {
  auto w = b.initSecretCopies();
  w.setConfiguration(c.configuration.value);
  w.setSource(c.source.value);
  auto list = w.initItems(list_size(c.items));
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
void fill(wire_command::Builder b, const level_set& c) { b.setLevelSet(c.level); }
void fill(wire_command::Builder b, const calendars& c) { fill_calendars(b.initCalendars(), c); }
void fill(wire_command::Builder b, const voters_elected& c) {
  auto list = b.initVotersElected(list_size(c.voters));
  for (unsigned i = 0; i < list.size(); ++i) {
    list[i].setNode(c.voters[i].node.text);
    list[i].setJournal(c.voters[i].journal.value);
  }
}
void fill(wire_command::Builder b, const tick&) { b.setTick(); }
void fill(wire_command::Builder b, const loss_accepted& c) { b.setLossAccepted(embedded::as_data(c)); }
void fill(wire_command::Builder b, const quorum_regained& c) {
  auto w = b.initQuorumRegained();
  w.setMissing(c.missing.count());
  w.setUncounted(c.uncounted.count());
  w.setIsEstimated(c.is_estimated);
}
void fill(wire_command::Builder b, const denied& c) { c.lapsed ? b.setLapsed(c.what) : b.setDenied(c.what); }
void fill(wire_command::Builder b, const late_power_off& c) { b.setLatePowerOff(c.target.text); }
void fill(wire_command::Builder b, const storage_report& c) { updates_wire::write(b.initStorageReport(), c); }
void fill(wire_command::Builder b, const token_created& c) { updates_wire::write(b.initTokenCreated(), c); }
void fill(wire_command::Builder b, const token_revoked& c) { b.setTokenRevoked(c.id.text); }
void fill(wire_command::Builder b, const node_removal& c) {
  auto w = b.initNodeRemoval();
  w.setNode(c.node.text);
  w.setSession(c.session.value);
}
void fill(wire_command::Builder b, const findings_changed& c) { findings_wire::write(b.initFindingsChanged(), c); }
void fill(wire_command::Builder b, const attribute_delayed& c) { findings_wire::write(b.initAttributeDelayed(), c); }
void fill(wire_command::Builder b, const plug_report& c) { updates_wire::write(b.initPlugReport(), c); }
void fill(wire_command::Builder b, const evacuation& c) { updates_wire::write(b.initEvacuation(), c); }
void fill(wire_command::Builder b, const ticket_set& c) { updates_wire::write(b.initTicketSet(), c); }
void fill(wire_command::Builder b, const fork_report& c) { updates_wire::write(b.initForkReport(), c); }
void fill(wire_command::Builder b, const alert_progress& c) { updates_wire::write(b.initAlertProgress(), c); }

void fill(wire_command::Builder b, const provenance& p) {
  auto w = b.initFrom();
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
  w.setPatience(static_cast<std::uint32_t>(p.patience.count()));
  w.setReadTo(p.read_to.value);
}

// --- from the wire ---

provenance provenance_from(wire_command::Reader command) {
  auto r = command.getFrom();
  provenance p;
  p.level = r.getLevel();
  p.at = stamp_from(r.getAt());
  bounded(r.getCauses().size(), max_causes, "causes");
  for (auto cause : r.getCauses()) p.causes.emplace_back(cause);
  p.why = enum_from(r.getWhy(), reason::formation, "reason");
  auto by = r.getBy();
  p.by.node = name_from<node_name>(by.getNode(), "node");
  if (by.getIsUser()) p.by.user = text_from(by.getUser(), max_note, "user");
  p.client = client_id{r.getClient()};
  p.sequence = r.getSequence();
  p.patience = std::chrono::milliseconds{r.getPatience()};
  p.read_to = log_index{r.getReadTo()};
  return p;
}

cell cell_from(wire::command::Cell::Reader r) {
  return {name_from<resource_name>(r.getResource(), "resource"), r.getOrdinal(),
          name_from<node_name>(r.getNode(), "node")};
}

directive directive_from(wire::command::Directive::Reader r) {
  directive d;
  d.kind = enum_from(r.getKind(), last_directive, "directive");
  d.subject = text_from(r.getSubject(), config::max_name, "subject");
  d.lifted = r.getLifted();
  d.role = enum_from(r.getRole(), config::role::promoted, "role");
  d.to = name_from<node_name>(r.getTo(), "node");
  d.note = text_from(r.getNote(), max_note, "note");
  if (r.getHasExpiry()) d.expires = stamp_from(r.getExpires());
  if (r.getHasBoot()) d.boot = log_index{r.getBoot()};
  d.ticket = text_from(r.getTicket(), max_note, "ticket");
  d.node = name_from<node_name>(r.getNode(), "node");
  if (r.hasRolling()) d.rolling = procedures_wire::read(r.getRolling());
  d.mode = enum_from(r.getFenceMode(), fence_mode::forced_test, "fence mode");
  return d;
}

assigned assigned_from(capnp::List<wire::command::Assignment>::Reader list) {
  assigned a;
  bounded(list.size(), config::max_resources, "assignments");
  for (auto item : list)
    a.items.push_back({name_from<resource_name>(item.getResource(), "resource"), places_from(item.getPlaces())});
  return a;
}

act act_from(wire::command::Act::Reader r) {
  act a;
  a.at = cell_from(r.getAt());
  a.action = enum_from(r.getAction(), config::action::demote, "action");
  a.session = session_id{r.getSession()};
  a.debug = enum_from(r.getDebug(), debug_mode::trace, "debug mode");
  if (r.hasMigrateTo()) a.migrate_to = name_from<node_name>(r.getMigrateTo(), "node");
  bounded(r.getIfs().size(), max_ifs, "conditions");
  for (auto w : r.getIfs())
    a.ifs.push_back({enum_from(w.getKind(), relies_on::what::standby, "condition"),
                     name_from<resource_name>(w.getResource(), "resource"), w.getOrdinal(),
                     name_from<node_name>(w.getNode(), "node"), log_index{w.getVersion()}});
  return a;
}

call_details call_from(wire::command::CallDetails::Reader r) {
  return {enum_from(r.getEnd(), call_end::error, "end of a call"), std::chrono::milliseconds{r.getElapsed()},
          std::chrono::milliseconds{r.getInterval()}, r.getExpectedExitCode(),
          text_from(r.getOutput(), max_agent_output, "agent output"), stamp_from(r.getServedUntil())};
}

report_item item_from(wire::command::ReportItem::Reader r) {
  auto resource = name_from<resource_name>(r.getResource(), "resource");
  auto note = text_from(r.getNote(), max_note, "note");
  auto call = call_from(r.getCall());
  switch (r.which()) {
  case wire::command::ReportItem::ACT_DONE:
    return act_done{resource, r.getOrdinal(), log_index{r.getActDone().getAct()},
                    enum_from(r.getActDone().getEnd(), act_end::stuck, "end of an act"), r.getExitCode(), note, call};
  case wire::command::ReportItem::PROBED:
    return probed{resource, r.getOrdinal(), enum_from(r.getProbed(), finding::failed, "finding"), r.getExitCode(),
                  call};
  case wire::command::ReportItem::MONITORED:
    return monitored{
        resource,        r.getOrdinal(), r.getMonitored(),
        r.getExitCode(), note,           enum_from(r.getOnFail(), config::last_consequence, "consequence"), call};
  case wire::command::ReportItem::RELOADED:
    return reloaded{resource, r.getOrdinal(), log_index{r.getReloaded().getDefinition()}, r.getReloaded().getOk(),
                    r.getExitCode(), note, call};
  case wire::command::ReportItem::CHECKED:
    return checked{resource,
                   r.getOrdinal(),
                   log_index{r.getChecked().getWait()},
                   enum_from(r.getChecked().getAfter(), check_after::discovery, "cause of a check"),
                   enum_from(r.getChecked().getResult(), check_result::failed, "result of a check"),
                   r.getExitCode(),
                   note,
                   enum_from(r.getOnFail(), config::last_consequence, "consequence"),
                   call};
  case wire::command::ReportItem::NOTIFIED:
    return notified{resource, r.getOrdinal(), log_index{r.getNotified().getRound()},
                    enum_from(r.getNotified().getStage(), notice_stage::after, "stage"), r.getNotified().getFailed()};
  case wire::command::ReportItem::REPLICATION: return embedded::from_data<replication::report>(r.getReplication());
  }
  throw malformed{"unknown item of a report"};
}

config::patch patch_from(wire::command::ConfigPatch::Reader r) {
  config::patch p{config::cluster_from(r.getRest())};
  bounded(r.getKept().size(), config::max_kept_runs, "kept runs");
  for (auto run : r.getKept())
    p.kept.push_back(
        {enum_from(run.getList(), config::patched_list::tickets, "list"), run.getAt(), run.getFrom(), run.getCount()});
  return p;
}

config_set config_set_from(wire::command::ConfigSet::Reader r) {
  if (r.hasPatch() && r.hasConfiguration()) throw malformed{"a change has both a configuration and a difference"};
  config_set c{log_index{r.getReplaces()},
               r.hasPatch() ? config::cluster{} : config::cluster_from(r.getConfiguration()),
               text_from(r.getNote(), max_note, "note")};
  if (r.hasPatch()) c.patch = patch_from(r.getPatch());
  c.token = name_from<token_id>(r.getToken(), "token");
  c.restored = restored_from(r.getRestored());
  bounded(r.getReloadable().size(), config::max_resources, "reloadable resources");
  for (auto name : r.getReloadable()) c.reloadable.push_back(name_from<resource_name>(name, "resource"));
  return c;
}

operation_advanced advance_from(wire::command::OperationAdvanced::Reader r) {
  operation_advanced c{log_index{r.getId()}, log_index{r.getVersion()},
                       operations::from_data<operations::change>(r.getNext())};
  if (r.hasConfiguration()) c.configuration = config_set_from(r.getConfiguration());
  return c;
}

report report_from(wire::command::Report::Reader r) {
  report out{name_from<node_name>(r.getNode(), "node"), session_id{r.getSession()}, r.getNumber(), {}};
  bounded(r.getItems().size(), max_report_items, "items of a report");
  for (auto item : r.getItems()) out.items.push_back(item_from(item));
  if (r.hasHost()) out.host = host_from(r.getHost());
  return out;
}

body membership_from(wire_command::Reader r) {
  switch (r.which()) {
  case wire_command::NODE_JOINED: {
    auto j = r.getNodeJoined();
    return node_joined{name_from<node_name>(j.getNode(), "node"), machine_id{bytes_from<16>(j.getMachine(), "machine")},
                       boot_id{bytes_from<16>(j.getBoot(), "boot")}, session_id{j.getReplaces()}, j.getMaxLevel(),
                       stamp_from(j.getLastContact())};
  }
  case wire_command::NODE_LEFT:
    return node_left{name_from<node_name>(r.getNodeLeft().getNode(), "node"), session_id{r.getNodeLeft().getSession()}};
  case wire_command::DETACH: {
    auto d = r.getDetach();
    return detach{name_from<node_name>(d.getNode(), "node"), session_id{d.getSession()}, stamp_from(d.getUntil())};
  }
  case wire_command::SUSPECTED: {
    auto s = r.getSuspected();
    return suspected{name_from<node_name>(s.getNode(), "node"), session_id{s.getSession()}, s.getLifted(),
                     text_from(s.getEvidence(), max_note, "evidence")};
  }
  default: {
    auto l = r.getNodeLost();
    return node_lost{name_from<node_name>(l.getNode(), "node"), session_id{l.getSession()},
                     text_from(l.getEvidence(), max_note, "evidence"), std::chrono::milliseconds{l.getSilence()},
                     l.getOffPlugs()};
  }
  }
}

body fencing_from(wire_command::Reader r) {
  switch (r.which()) {
  case wire_command::FENCE_ATTEMPT: {
    auto f = r.getFenceAttempt();
    return fence_attempt{name_from<node_name>(f.getTarget(), "node"), log_index{f.getBoot()},
                         name_from<node_name>(f.getExecutor(), "node"), session_id{f.getSession()}, f.getLevel()};
  }
  case wire_command::FENCE_FAILED: {
    auto f = r.getFenceFailed();
    return fence_failed{name_from<node_name>(f.getTarget(), "node"), log_index{f.getAttempt()},
                        text_from(f.getNote(), max_note, "note"), f.getSentNoOff()};
  }
  default: {
    auto f = r.getFenceProof();
    return fence_proof{name_from<node_name>(f.getTarget(), "node"), log_index{f.getBoot()},
                       enum_from(f.getKind(), config::proof_kind::assumed, "kind of proof"), log_index{f.getAttempt()},
                       text_from(f.getNote(), max_note, "note"), f.getTestedPlugs()};
  }
  }
}

lease lease_from(wire::command::Lease::Reader r) {
  return {name_from<node_name>(r.getNode(), "node"), session_id{r.getSession()}, log_index{r.getSeen()},
          std::chrono::milliseconds{r.getLasts()}};
}

attributes attributes_from(capnp::List<wire::command::AttributeItem>::Reader list) {
  attributes a;
  bounded(list.size(), max_secret_items, "attributes");
  for (auto r : list) a.items.push_back(attribute_from(r));
  return a;
}

notice_begun notice_from(wire::command::NoticeBegun::Reader r) {
  return {name_from<resource_name>(r.getResource(), "resource"),
          enum_from(r.getOperation(), config::action::demote, "operation"), planned_from(r.getWhat())};
}

notice_turned turned_from(wire::command::NoticeTurned::Reader r) {
  return {name_from<resource_name>(r.getResource(), "resource"), log_index{r.getRound()},
          enum_from(r.getFrom(), notice_stage::after, "stage")};
}

voters_elected voters_from(capnp::List<wire::command::Voter>::Reader list) {
  voters_elected e;
  bounded(list.size(), max_voters, "voters");
  for (auto r : list) e.voters.push_back({name_from<node_name>(r.getNode(), "node"), journal_id{r.getJournal()}});
  if (auto wrong = fault_of(e.voters); !wrong.empty()) throw malformed{std::string(wrong)};
  return e;
}

body body_from(wire_command::Reader r) {
  switch (r.which()) {
  case wire_command::NODE_JOINED:
  case wire_command::NODE_LEFT:
  case wire_command::DETACH:
  case wire_command::SUSPECTED:
  case wire_command::NODE_LOST: return membership_from(r);
  case wire_command::CONFIG_SET: return config_set_from(r.getConfigSet());
  case wire_command::DIRECTIVE: return directive_from(r.getDirective());
  case wire_command::CLEANUP:
    return cleanup{name_from<resource_name>(r.getCleanup().getResource(), "resource"),
                   name_from<node_name>(r.getCleanup().getNode(), "node")};
  case wire_command::ASSIGNED: return assigned_from(r.getAssigned());
  case wire_command::ACT: return act_from(r.getAct());
  case wire_command::WITHDRAW: return withdraw{cell_from(r.getWithdraw().getAt()), log_index{r.getWithdraw().getAct()}};
  case wire_command::REPORT: return report_from(r.getReport());
  case wire_command::FENCE_ATTEMPT:
  case wire_command::FENCE_FAILED:
  case wire_command::FENCE_PROOF: return fencing_from(r);
  case wire_command::LEVEL_SET: return level_set{r.getLevelSet()};
  case wire_command::TICK: return tick{};
  case wire_command::LOSS_ACCEPTED: return embedded::from_data<loss_accepted>(r.getLossAccepted());
  case wire_command::QUORUM_REGAINED:
    return quorum_regained{std::chrono::milliseconds{r.getQuorumRegained().getMissing()},
                           std::chrono::milliseconds{r.getQuorumRegained().getUncounted()},
                           r.getQuorumRegained().getIsEstimated()};
  case wire_command::ATTRIBUTES: return attributes_from(r.getAttributes());
  case wire_command::SECRET_COPIES:
    return secret_copies{log_index{r.getSecretCopies().getConfiguration()}, log_index{r.getSecretCopies().getSource()},
                         attributes_from(r.getSecretCopies().getItems()).items};
  case wire_command::NOTICE_BEGUN: return notice_from(r.getNoticeBegun());
  case wire_command::NOTICE_TURNED: return turned_from(r.getNoticeTurned());
  case wire_command::VOTERS_ELECTED: return voters_from(r.getVotersElected());
  case wire_command::CALENDARS: return calendars_from(r.getCalendars());
  case wire_command::LEASE: return lease_from(r.getLease());
  case wire_command::LATE_POWER_OFF: return late_power_off{name_from<node_name>(r.getLatePowerOff(), "node")};
  case wire_command::STORAGE_REPORT: return updates_wire::read(r.getStorageReport());
  case wire_command::TOKEN_CREATED: return updates_wire::read(r.getTokenCreated());
  case wire_command::TOKEN_REVOKED: return token_revoked{name_from<token_id>(r.getTokenRevoked(), "token")};
  case wire_command::NODE_REMOVAL:
    return node_removal{name_from<node_name>(r.getNodeRemoval().getNode(), "node"),
                        session_id{r.getNodeRemoval().getSession()}};
  case wire_command::PLUG_REPORT: return updates_wire::read(r.getPlugReport());
  case wire_command::ADDRESS_REPORT: return embedded::from_data<address_report>(r.getAddressReport());
  case wire_command::OPERATION_REQUESTED: return operations::from_data<operation_requested>(r.getOperationRequested());
  case wire_command::OPERATION_CANCELLED: return operations::from_data<operation_cancelled>(r.getOperationCancelled());
  case wire_command::OPERATION_REPORTED: return operations::from_data<operation_reported>(r.getOperationReported());
  case wire_command::OPERATION_ADVANCED: return advance_from(r.getOperationAdvanced());
  case wire_command::EVACUATION: return updates_wire::read(r.getEvacuation());
  case wire_command::TICKET_SET: return updates_wire::read(r.getTicketSet());
  case wire_command::FINDINGS_CHANGED: return findings_wire::read(r.getFindingsChanged());
  case wire_command::ATTRIBUTE_DELAYED: return findings_wire::read(r.getAttributeDelayed());
  case wire_command::FORK_REPORT: return updates_wire::read(r.getForkReport());
  case wire_command::ALERT_PROGRESS: return updates_wire::read(r.getAlertProgress());
  case wire_command::DENIED: return denied{text_from(r.getDenied(), max_note, "order")};
  case wire_command::LAPSED: return denied{text_from(r.getLapsed(), max_note, "order"), true};
  }
  throw malformed{"unknown command; this cluster has a newer level"};
}

} // namespace

void fill_restored(wire::command::RestoredState::Builder w, const restored_state& c) {
  w.setAsOf(c.as_of.value);
  w.setFromBackup(c.from_backup);
  auto directives = w.initDirectives(list_size(c.directives));
  for (unsigned i = 0; i < directives.size(); ++i) fill_directive(directives[i], c.directives[i]);
  auto items = w.initAttributes(list_size(c.attributes));
  for (unsigned i = 0; i < items.size(); ++i) fill_attribute(items[i], c.attributes[i]);
}

restored_state restored_from(wire::command::RestoredState::Reader r) {
  restored_state out{.as_of = log_index{r.getAsOf()}, .from_backup = r.getFromBackup()};
  bounded(r.getDirectives().size(), max_restored_items, "directives");
  bounded(r.getAttributes().size(), max_restored_items, "attributes");
  for (auto each : r.getDirectives()) out.directives.push_back(directive_from(each));
  for (auto each : r.getAttributes()) out.attributes.push_back(attribute_from(each));
  return out;
}

byte_buffer encode(const command& c) {
  return encode_canonical<wire_command>([&](wire_command::Builder b) {
    fill(b, c.from);
    std::visit([&](auto& what) { fill(b, what); }, c.what);
  });
}

result<command> decode(byte_view bytes) {
  if (!has_canonical_marker(bytes)) return level_8::decode(bytes);
  return decode_canonical<wire_command>(bytes, {.max_bytes = max_encoded}, [](wire_command::Reader r) {
    return command{provenance_from(r), body_from(r)};
  });
}

bool can_encode(const body& what, std::uint32_t level) {
  if (std::holds_alternative<loss_accepted>(what)) return has(level, feature::positions);
  const auto* r = std::get_if<report>(&what);
  auto is_replication = [](const report_item& item) { return std::holds_alternative<replication::report>(item); };
  return r == nullptr || has(level, feature::positions) || std::ranges::none_of(r->items, is_replication);
}

} // namespace troupe::command
