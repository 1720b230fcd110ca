#include "messages/command/command_codec.hpp"

#include "messages/command/command_wire.hpp"
#include "messages/config/config_wire.hpp"
#include "messages/embedded/wire.hpp"
#include "messages/migrate/level_8.hpp"
#include "messages/operations/wire.hpp"
#include "messages/wire_format.hpp"

#include <algorithm>

namespace troupe::command {

namespace {

namespace schema = wire::command;
using wire_command = schema::Command;

static_assert(schema::MAX_CAUSES == max_causes);
static_assert(schema::MAX_IFS == max_ifs);
static_assert(schema::MAX_NOTE == max_note);
static_assert(schema::MAX_AGENT_OUTPUT == max_agent_output);
static_assert(schema::MAX_ATTRIBUTE_NAME == max_attribute_name);
static_assert(schema::MAX_ATTRIBUTE_VALUE == max_attribute_value);
static_assert(schema::MAX_SECRET_ITEMS == max_secret_items);
static_assert(schema::MAX_PLACES == config::max_nodes * config::max_instances);
static_assert(schema::MAX_RESTORED_ITEMS == max_restored_items);
static_assert(schema::MAX_RESTART_INSTANCES == max_restart_instances);
static_assert(schema::MAX_LATE_MONITORS == max_late_monitors);
static_assert(schema::MAX_SENT_EXCEPTIONS == max_sent_exceptions);
static_assert(schema::MAX_FINDINGS == max_published_findings);
static_assert(schema::MAX_SUBJECTS == max_published_subjects);
static_assert(schema::LAST_REASON == std::to_underlying(reason::formation));
static_assert(schema::LAST_ROLE == std::to_underlying(config::role::promoted));
static_assert(schema::LAST_ACTION == std::to_underlying(config::action::demote));
static_assert(schema::LAST_PROOF_KIND == std::to_underlying(config::proof_kind::assumed));
static_assert(schema::LAST_PATCHED_LIST == std::to_underlying(config::patched_list::tickets));
static_assert(schema::LAST_DIRECTIVE == std::to_underlying(last_directive));
static_assert(schema::LAST_FENCE_MODE == std::to_underlying(fence_mode::forced_test));
static_assert(schema::LAST_ORIGIN_KIND == std::to_underlying(last_origin_kind));
static_assert(schema::LAST_RESTART_STATE == std::to_underlying(restart_state::unmanaged));
static_assert(schema::LAST_ROLLING_STEP == std::to_underlying(rolling_step::restore));
static_assert(schema::LAST_CONDITION == std::to_underlying(relies_on::what::standby));
static_assert(schema::LAST_DEBUG_MODE == std::to_underlying(debug_mode::trace));
static_assert(schema::LAST_CALL_END == std::to_underlying(call_end::error));
static_assert(schema::LAST_NOTICE_STAGE == std::to_underlying(notice_stage::after));
static_assert(schema::LAST_LIFETIME == std::to_underlying(lifetime::forever));
static_assert(schema::LAST_PLUG_EVENT == std::to_underlying(plug_event::no_off_sent));
static_assert(schema::LAST_STORAGE_STEP == std::to_underlying(storage_step::failed));
static_assert(schema::LAST_TICKET_STATE == std::to_underlying(ticket_state::granted));
static_assert(schema::LAST_NODE_ROLE == std::to_underlying(node_role::light));
static_assert(schema::LAST_EVACUATION_STATE == std::to_underlying(evacuation_state::cleared));
static_assert(schema::LAST_FINDING_LEVEL == std::to_underlying(finding_level::critical));
static_assert(schema::LAST_FINDING_SOURCE == std::to_underlying(finding_source::cluster));

// --- to the wire: one function a body ---

void fill(wire_command::Builder b, const node_joined& c) { binding::write(b.initNodeJoined(), c); }
void fill(wire_command::Builder b, const node_left& c) { binding::write(b.initNodeLeft(), c); }
void fill(wire_command::Builder b, const detach& c) { binding::write(b.initDetach(), c); }
void fill(wire_command::Builder b, const suspected& c) { binding::write(b.initSuspected(), c); }
void fill(wire_command::Builder b, const node_lost& c) { binding::write(b.initNodeLost(), c); }
void fill(wire_command::Builder b, const directive& c) { binding::write(b.initDirective(), c); }
void fill(wire_command::Builder b, const cleanup& c) { binding::write(b.initCleanup(), c); }
void fill(wire_command::Builder b, const act& c) { binding::write(b.initAct(), c); }
void fill(wire_command::Builder b, const withdraw& c) { binding::write(b.initWithdraw(), c); }
void fill(wire_command::Builder b, const fence_attempt& c) { binding::write(b.initFenceAttempt(), c); }
void fill(wire_command::Builder b, const fence_failed& c) { binding::write(b.initFenceFailed(), c); }
void fill(wire_command::Builder b, const fence_proof& c) { binding::write(b.initFenceProof(), c); }
void fill(wire_command::Builder b, const lease& c) { binding::write(b.initLease(), c); }
void fill(wire_command::Builder b, const secret_copies& c) { binding::write(b.initSecretCopies(), c); }
void fill(wire_command::Builder b, const notice_begun& c) { binding::write(b.initNoticeBegun(), c); }
void fill(wire_command::Builder b, const notice_turned& c) { binding::write(b.initNoticeTurned(), c); }
void fill(wire_command::Builder b, const calendars& c) { binding::write(b.initCalendars(), c); }
void fill(wire_command::Builder b, const quorum_regained& c) { binding::write(b.initQuorumRegained(), c); }
void fill(wire_command::Builder b, const storage_report& c) { binding::write(b.initStorageReport(), c); }
void fill(wire_command::Builder b, const token_created& c) { binding::write(b.initTokenCreated(), c); }
void fill(wire_command::Builder b, const node_removal& c) { binding::write(b.initNodeRemoval(), c); }
void fill(wire_command::Builder b, const findings_changed& c) { binding::write(b.initFindingsChanged(), c); }
void fill(wire_command::Builder b, const plug_report& c) { binding::write(b.initPlugReport(), c); }
void fill(wire_command::Builder b, const evacuation& c) { binding::write(b.initEvacuation(), c); }
void fill(wire_command::Builder b, const ticket_set& c) { binding::write(b.initTicketSet(), c); }
void fill(wire_command::Builder b, const fork_report& c) { binding::write(b.initForkReport(), c); }
void fill(wire_command::Builder b, const alert_progress& c) { binding::write(b.initAlertProgress(), c); }

void fill_patch(schema::ConfigPatch::Builder w, const config::patch& p) {
  config::fill(w.initRest(), p.rest);
  binding::write_each(w.initKept(list_size(p.kept)), p.kept);
}
void fill_config_set(schema::ConfigSet::Builder w, const config_set& c) {
  w.setReplaces(c.replaces.value);
  if (c.patch)
    fill_patch(w.initPatch(), *c.patch);
  else
    config::fill(w.initConfiguration(), c.configuration);
  if (c.restored != restored_state{}) binding::write(w.initRestored(), c.restored);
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

void fill_kind(schema::ReportItem::Builder w, const act_done& c) {
  auto done = w.initActDone();
  done.setAct(c.act.value);
  done.setEnd(to_wire(c.end));
}
void fill_kind(schema::ReportItem::Builder w, const probed& c) { w.setProbed(to_wire(c.found)); }
void fill_kind(schema::ReportItem::Builder w, const monitored& c) { w.setMonitored(c.healthy); }
void fill_kind(schema::ReportItem::Builder w, const notified& c) {
  auto n = w.initNotified();
  n.setRound(c.round.value);
  n.setStage(to_wire(c.stage));
  n.setFailed(c.failed);
}
void fill_kind(schema::ReportItem::Builder w, const reloaded& c) {
  auto r = w.initReloaded();
  r.setDefinition(c.definition.value);
  r.setOk(c.ok);
}
void fill_kind(schema::ReportItem::Builder w, const checked& c) {
  auto check = w.initChecked();
  check.setWait(c.wait.value);
  check.setAfter(to_wire(c.after));
  check.setResult(to_wire(c.result));
}
// The fields outside the union serve every kind that has such a member.
template <class Item>
void fill_item(schema::ReportItem::Builder w, const Item& c) {
  w.setResource(c.resource.text);
  w.setOrdinal(c.ordinal);
  if constexpr (requires { c.exit_code; }) w.setExitCode(c.exit_code);
  if constexpr (requires { c.note; }) w.setNote(c.note);
  if constexpr (requires { c.on_fail; }) w.setOnFail(to_wire(c.on_fail));
  if constexpr (requires { c.call; })
    if (c.call != call_details{}) binding::write(w.initCall(), c.call);
  fill_kind(w, c);
}
void fill_item(schema::ReportItem::Builder w, const replication::report& c) {
  w.setResource(c.resource.text);
  w.setReplication(embedded::as_data(c));
}
void fill(wire_command::Builder b, const report& c) {
  auto w = b.initReport();
  w.setNode(c.node.text);
  w.setSession(c.session.value);
  w.setNumber(c.number);
  auto items = w.initItems(list_size(c.items));
  for (unsigned i = 0; i < items.size(); ++i)
    std::visit([&](auto& item) { fill_item(items[i], item); }, c.items[i]);
  if (c.host) binding::write(w.initHost(), *c.host);
  w.setConfirms(c.confirms.value);
  w.setLastContact(to_wire(c.last_contact));
}

void fill(wire_command::Builder b, const assigned& c) {
  binding::write_each(b.initAssigned(list_size(c.items)), c.items);
}
void fill(wire_command::Builder b, const attributes& c) {
  binding::write_each(b.initAttributes(list_size(c.items)), c.items);
}
void fill(wire_command::Builder b, const voters_elected& c) {
  binding::write_each(b.initVotersElected(list_size(c.voters)), c.voters);
}
void fill(wire_command::Builder b, const level_set& c) { b.setLevelSet(c.level); }
void fill(wire_command::Builder b, const tick&) { b.setTick(); }
void fill(wire_command::Builder b, const loss_accepted& c) { b.setLossAccepted(embedded::as_data(c)); }
void fill(wire_command::Builder b, const denied& c) { c.lapsed ? b.setLapsed(c.what) : b.setDenied(c.what); }
void fill(wire_command::Builder b, const late_power_off& c) { b.setLatePowerOff(c.target.text); }
void fill(wire_command::Builder b, const token_revoked& c) { b.setTokenRevoked(c.id.text); }
void fill(wire_command::Builder b, const attribute_delayed& c) { fill_delayed(b.initAttributeDelayed(), c); }

// --- from the wire ---

report_item item_from(schema::ReportItem::Reader r) {
  auto resource = name_from<resource_name>(r.getResource(), "resource");
  auto note = text_from(r.getNote(), max_note, "note");
  auto call = binding::read<call_details>(r.getCall());
  switch (r.which()) {
  case schema::ReportItem::ACT_DONE:
    return act_done{resource, r.getOrdinal(), log_index{r.getActDone().getAct()},
                    enum_from(r.getActDone().getEnd(), act_end::stuck, "end of an act"), r.getExitCode(), note, call};
  case schema::ReportItem::PROBED:
    return probed{resource, r.getOrdinal(), enum_from(r.getProbed(), finding::failed, "finding"), r.getExitCode(),
                  call};
  case schema::ReportItem::MONITORED:
    return monitored{
        resource,        r.getOrdinal(), r.getMonitored(),
        r.getExitCode(), note,           enum_from(r.getOnFail(), config::last_consequence, "consequence"), call};
  case schema::ReportItem::RELOADED:
    return reloaded{resource, r.getOrdinal(), log_index{r.getReloaded().getDefinition()}, r.getReloaded().getOk(),
                    r.getExitCode(), note, call};
  case schema::ReportItem::CHECKED:
    return checked{resource,
                   r.getOrdinal(),
                   log_index{r.getChecked().getWait()},
                   enum_from(r.getChecked().getAfter(), check_after::discovery, "cause of a check"),
                   enum_from(r.getChecked().getResult(), check_result::failed, "result of a check"),
                   r.getExitCode(),
                   note,
                   enum_from(r.getOnFail(), config::last_consequence, "consequence"),
                   call};
  case schema::ReportItem::NOTIFIED:
    return notified{resource, r.getOrdinal(), log_index{r.getNotified().getRound()},
                    enum_from(r.getNotified().getStage(), notice_stage::after, "stage"), r.getNotified().getFailed()};
  case schema::ReportItem::REPLICATION: return embedded::from_data<replication::report>(r.getReplication());
  }
  throw malformed{"unknown item of a report"};
}

config::patch patch_from(schema::ConfigPatch::Reader r) {
  return {config::cluster_from(r.getRest()),
          binding::read_each<config::kept_run>(r.getKept(), config::max_kept_runs, "kept runs")};
}

config_set config_set_from(schema::ConfigSet::Reader r) {
  if (r.hasPatch() && r.hasConfiguration()) throw malformed{"a change has both a configuration and a difference"};
  config_set c{log_index{r.getReplaces()},
               r.hasPatch() ? config::cluster{} : config::cluster_from(r.getConfiguration()),
               text_from(r.getNote(), max_note, "note")};
  if (r.hasPatch()) c.patch = patch_from(r.getPatch());
  c.token = name_from<token_id>(r.getToken(), "token");
  c.restored = binding::read<restored_state>(r.getRestored());
  bounded(r.getReloadable().size(), config::max_resources, "reloadable resources");
  for (auto name : r.getReloadable()) c.reloadable.push_back(name_from<resource_name>(name, "resource"));
  return c;
}

operation_advanced advance_from(schema::OperationAdvanced::Reader r) {
  operation_advanced c{log_index{r.getId()}, log_index{r.getVersion()},
                       operations::from_data<operations::change>(r.getNext())};
  if (r.hasConfiguration()) c.configuration = config_set_from(r.getConfiguration());
  return c;
}

report report_from(schema::Report::Reader r) {
  report out{name_from<node_name>(r.getNode(), "node"), session_id{r.getSession()}, r.getNumber(), {}};
  bounded(r.getItems().size(), max_report_items, "items of a report");
  for (auto item : r.getItems()) out.items.push_back(item_from(item));
  if (r.hasHost()) out.host = binding::read<host_status>(r.getHost());
  out.confirms = log_index{r.getConfirms()};
  out.last_contact = stamp_from(r.getLastContact());
  return out;
}

voters_elected voters_from(capnp::List<schema::Voter>::Reader list) {
  voters_elected e{binding::read_each<voter>(list, max_voters, "voters")};
  if (auto wrong = fault_of(e.voters); !wrong.empty()) throw malformed{std::string(wrong)};
  return e;
}

} // namespace

body body_from(wire_command::Reader r) {
  switch (r.which()) {
  case wire_command::NODE_JOINED: return binding::read<node_joined>(r.getNodeJoined());
  case wire_command::NODE_LEFT: return binding::read<node_left>(r.getNodeLeft());
  case wire_command::DETACH: return binding::read<detach>(r.getDetach());
  case wire_command::SUSPECTED: return binding::read<suspected>(r.getSuspected());
  case wire_command::NODE_LOST: return binding::read<node_lost>(r.getNodeLost());
  case wire_command::DIRECTIVE: return binding::read<directive>(r.getDirective());
  case wire_command::CLEANUP: return binding::read<cleanup>(r.getCleanup());
  case wire_command::ACT: return binding::read<act>(r.getAct());
  case wire_command::WITHDRAW: return binding::read<withdraw>(r.getWithdraw());
  case wire_command::FENCE_ATTEMPT: return binding::read<fence_attempt>(r.getFenceAttempt());
  case wire_command::FENCE_FAILED: return binding::read<fence_failed>(r.getFenceFailed());
  case wire_command::FENCE_PROOF: return binding::read<fence_proof>(r.getFenceProof());
  case wire_command::LEASE: return binding::read<lease>(r.getLease());
  case wire_command::SECRET_COPIES: return binding::read<secret_copies>(r.getSecretCopies());
  case wire_command::NOTICE_BEGUN: return binding::read<notice_begun>(r.getNoticeBegun());
  case wire_command::NOTICE_TURNED: return binding::read<notice_turned>(r.getNoticeTurned());
  case wire_command::CALENDARS: return binding::read<calendars>(r.getCalendars());
  case wire_command::QUORUM_REGAINED: return binding::read<quorum_regained>(r.getQuorumRegained());
  case wire_command::STORAGE_REPORT: return binding::read<storage_report>(r.getStorageReport());
  case wire_command::TOKEN_CREATED: return binding::read<token_created>(r.getTokenCreated());
  case wire_command::NODE_REMOVAL: return binding::read<node_removal>(r.getNodeRemoval());
  case wire_command::FINDINGS_CHANGED: return binding::read<findings_changed>(r.getFindingsChanged());
  case wire_command::PLUG_REPORT: return binding::read<plug_report>(r.getPlugReport());
  case wire_command::EVACUATION: return binding::read<evacuation>(r.getEvacuation());
  case wire_command::TICKET_SET: return binding::read<ticket_set>(r.getTicketSet());
  case wire_command::FORK_REPORT: return binding::read<fork_report>(r.getForkReport());
  case wire_command::ALERT_PROGRESS: return binding::read<alert_progress>(r.getAlertProgress());
  case wire_command::CONFIG_SET: return config_set_from(r.getConfigSet());
  case wire_command::REPORT: return report_from(r.getReport());
  case wire_command::ASSIGNED:
    return assigned{binding::read_each<assignment>(r.getAssigned(), config::max_resources, "assignments")};
  case wire_command::ATTRIBUTES:
    return attributes{binding::read_each<attribute_item>(r.getAttributes(), max_secret_items, "attributes")};
  case wire_command::VOTERS_ELECTED: return voters_from(r.getVotersElected());
  case wire_command::LEVEL_SET: return level_set{r.getLevelSet()};
  case wire_command::TICK: return tick{};
  case wire_command::LOSS_ACCEPTED: return embedded::from_data<loss_accepted>(r.getLossAccepted());
  case wire_command::LATE_POWER_OFF: return late_power_off{name_from<node_name>(r.getLatePowerOff(), "node")};
  case wire_command::TOKEN_REVOKED: return token_revoked{name_from<token_id>(r.getTokenRevoked(), "token")};
  case wire_command::ADDRESS_REPORT: return embedded::from_data<address_report>(r.getAddressReport());
  case wire_command::OPERATION_REQUESTED: return operations::from_data<operation_requested>(r.getOperationRequested());
  case wire_command::OPERATION_CANCELLED: return operations::from_data<operation_cancelled>(r.getOperationCancelled());
  case wire_command::OPERATION_REPORTED: return operations::from_data<operation_reported>(r.getOperationReported());
  case wire_command::OPERATION_ADVANCED: return advance_from(r.getOperationAdvanced());
  case wire_command::ATTRIBUTE_DELAYED: return delayed_from(r.getAttributeDelayed());
  case wire_command::DENIED: return denied{text_from(r.getDenied(), max_note, "order")};
  case wire_command::LAPSED: return denied{text_from(r.getLapsed(), max_note, "order"), true};
  }
  throw malformed{"unknown command; this cluster has a newer level"};
}

void fill_delayed(schema::AttributeDelayed::Builder w, const attribute_delayed& c) {
  w.setNode(c.node.text);
  w.setName(c.name);
  if (!c.change) return;
  auto change = w.initChange();
  change.setDelay(static_cast<std::uint32_t>(c.change->delay.count()));
  change.setDeletes(!c.change->value);
  change.setValue(c.change->value.value_or(""));
}

attribute_delayed delayed_from(schema::AttributeDelayed::Reader r) {
  attribute_delayed c{name_from<node_name>(r.getNode(), "node"),
                      text_from(r.getName(), max_attribute_name, "attribute")};
  if (!r.hasChange()) return c;
  const auto change = r.getChange();
  c.change = {std::nullopt, std::chrono::milliseconds{change.getDelay()}};
  if (!change.getDeletes()) c.change->value = text_from(change.getValue(), max_attribute_value, "value");
  return c;
}

byte_buffer encode(const command& c) {
  return encode_canonical<wire_command>([&](wire_command::Builder b) {
    binding::write(b.initFrom(), c.from);
    std::visit([&](auto& what) { fill(b, what); }, c.what);
  });
}

result<command> decode(byte_view bytes) {
  if (!has_canonical_marker(bytes)) return level_8::decode(bytes);
  return decode_canonical<wire_command>(bytes, {.max_bytes = max_encoded}, [](wire_command::Reader r) {
    return command{binding::read<provenance>(r.getFrom()), body_from(r)};
  });
}

void drop_newer_fields(body& what, std::uint32_t level) {
  if (has(level, feature::outage_ranges)) return;
  if (auto* c = std::get_if<node_joined>(&what)) c->ended_by = {};
  if (auto* c = std::get_if<node_lost>(&what)) c->is_stalled = false;
  if (auto* c = std::get_if<quorum_regained>(&what)) c->was_away = false;
  if (auto* c = std::get_if<act>(&what)) c->why.reset();
  if (auto* c = std::get_if<assigned>(&what))
    for (auto& each : c->items) each.why.reset(), each.replaces.reset();
  if (auto* c = std::get_if<report>(&what)) {
    c->confirms = {};
    c->last_contact = {};
    for (auto& item : c->items)
      if (auto* call = details_in(item)) call->down_by = {};
  }
  auto* told = std::get_if<address_report>(&what);
  if (auto* c = told != nullptr ? std::get_if<address::tracking_results>(&told->what) : nullptr)
    for (auto& each : c->conditions) each.spells.clear(), each.lacks_interface = false;
  if (auto* c = told != nullptr ? std::get_if<address::addresses_served>(&told->what) : nullptr)
    for (auto& each : c->addresses) each.gaps.clear();
}

bool can_encode(const body& what, std::uint32_t level) {
  if (std::holds_alternative<loss_accepted>(what)) return has(level, feature::positions);
  const auto* r = std::get_if<report>(&what);
  auto is_replication = [](const report_item& item) { return std::holds_alternative<replication::report>(item); };
  return r == nullptr || has(level, feature::positions) || std::ranges::none_of(r->items, is_replication);
}

} // namespace troupe::command
