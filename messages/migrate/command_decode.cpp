#include "messages/command/attribute_forms.hpp"
#include "messages/command/command_codec.hpp"
#include "messages/migrate/command_parts.hpp"
#include "messages/migrate/config_wire.hpp"
#include "messages/migrate/level_8.hpp"

namespace troupe::command::level_8 {

using namespace level_8_parts;
using wire_command = wire::level_8_command::Command;

namespace {

provenance provenance_from(wire_command::Reader command) {
  auto pointers = capnp::AnyStruct::Reader(command).getPointerSection();
  wire::level_8_command::CarriedProvenance::Reader r; // of one that says nothing
  if (pointers.size() > 0) r = pointers[0].getAs<wire::level_8_command::CarriedProvenance>();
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

cell cell_from(wire::level_8_command::Cell::Reader r) {
  return {name_from<resource_name>(r.getResource(), "resource"), r.getOrdinal(),
          name_from<node_name>(r.getNode(), "node")};
}

directive directive_from(wire::level_8_command::Directive::Reader r) {
  directive d;
  d.kind = enum_from(r.getKind(), directive_kind::shutdown, "directive");
  d.subject = text_from(r.getSubject(), config::max_name, "subject");
  d.lifted = r.getLifted();
  d.role = enum_from(r.getRole(), config::role::promoted, "role");
  d.to = name_from<node_name>(r.getTo(), "node");
  d.note = text_from(r.getNote(), max_note, "note");
  if (r.getHasExpiry()) d.expires = stamp_from(r.getExpires());
  return d;
}

assigned assigned_from(capnp::List<wire::level_8_command::Assignment>::Reader list) {
  assigned a;
  bounded(list.size(), config::max_resources, "assignments");
  for (auto item : list)
    a.items.push_back({name_from<resource_name>(item.getResource(), "resource"), places_from(item.getPlaces())});
  return a;
}

act act_from(wire::level_8_command::Act::Reader r) {
  act a;
  a.at = cell_from(r.getAt());
  a.action = enum_from(r.getAction(), config::action::demote, "action");
  a.session = session_id{r.getSession()};
  bounded(r.getIfs().size(), max_ifs, "conditions");
  for (auto w : r.getIfs())
    a.ifs.push_back({enum_from(w.getKind(), relies_on::what::standby, "condition"),
                     name_from<resource_name>(w.getResource(), "resource"), w.getOrdinal(),
                     name_from<node_name>(w.getNode(), "node"), log_index{w.getVersion()}});
  return a;
}

report_item item_from(wire::level_8_command::ReportItem::Reader r) {
  auto resource = name_from<resource_name>(r.getResource(), "resource");
  auto note = text_from(r.getNote(), max_note, "note");
  switch (r.which()) {
  case wire::level_8_command::ReportItem::ACT_DONE:
    return act_done{resource,
                    r.getOrdinal(),
                    log_index{r.getActDone().getAct()},
                    enum_from(r.getActDone().getEnd(), act_end::stuck, "end of an act"),
                    r.getExitCode(),
                    note};
  case wire::level_8_command::ReportItem::PROBED:
    return probed{resource, r.getOrdinal(), enum_from(r.getProbed(), finding::failed, "finding"), r.getExitCode()};
  case wire::level_8_command::ReportItem::MONITORED:
    return monitored{
        resource,        r.getOrdinal(), r.getMonitored(),
        r.getExitCode(), note,           enum_from(r.getOnFail(), config::consequence::demote, "consequence")};
  case wire::level_8_command::ReportItem::NOTIFIED:
    return notified{resource, r.getOrdinal(), log_index{r.getNotified().getRound()},
                    enum_from(r.getNotified().getStage(), notice_stage::after, "stage")};
  }
  throw malformed{"unknown item of a report"};
}

report report_from(wire::level_8_command::Report::Reader r) {
  report out{name_from<node_name>(r.getNode(), "node"), session_id{r.getSession()}, r.getNumber(), {}};
  bounded(r.getItems().size(), max_report_items, "items of a report");
  for (auto item : r.getItems()) out.items.push_back(item_from(item));
  return out;
}

body membership_from(wire_command::Reader r) {
  switch (r.which()) {
  case wire_command::NODE_JOINED: {
    auto j = r.getNodeJoined();
    return node_joined{name_from<node_name>(j.getNode(), "node"), machine_id{bytes_from<16>(j.getMachine(), "machine")},
                       boot_id{bytes_from<16>(j.getBoot(), "boot")}, session_id{j.getReplaces()}, j.getMaxLevel()};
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
                     text_from(l.getEvidence(), max_note, "evidence")};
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
                        text_from(f.getNote(), max_note, "note")};
  }
  default: {
    auto f = r.getFenceProof();
    return fence_proof{name_from<node_name>(f.getTarget(), "node"), log_index{f.getBoot()},
                       enum_from(f.getKind(), config::proof_kind::assumed, "kind of proof"), log_index{f.getAttempt()},
                       text_from(f.getNote(), max_note, "note")};
  }
  }
}

lease lease_from(wire::level_8_command::Lease::Reader r) {
  return {name_from<node_name>(r.getNode(), "node"), session_id{r.getSession()}, log_index{r.getSeen()},
          std::chrono::milliseconds{r.getLasts()}};
}

attributes attributes_from(capnp::List<wire::level_8_command::AttributeItem>::Reader list) {
  attributes a;
  bounded(list.size(), max_attribute_items, "attributes");
  for (auto r : list) a.items.push_back(attribute_from(r));
  return a;
}

notice_begun notice_from(wire::level_8_command::NoticeBegun::Reader r) {
  return {name_from<resource_name>(r.getResource(), "resource"),
          enum_from(r.getOperation(), config::action::demote, "operation"), planned_from(r.getWhat())};
}

notice_turned turned_from(wire::level_8_command::NoticeTurned::Reader r) {
  return {name_from<resource_name>(r.getResource(), "resource"), log_index{r.getRound()},
          enum_from(r.getFrom(), notice_stage::after, "stage")};
}

voters_elected voters_from(capnp::List<wire::level_8_command::Voter>::Reader list) {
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
  case wire_command::CONFIG_SET:
    return config_set{log_index{r.getConfigSet().getReplaces()},
                      config::level_8::cluster_from(r.getConfigSet().getConfiguration()),
                      {}};
  case wire_command::CONFIG_SET_NOTED:
    return config_set{log_index{r.getConfigSetNoted().getReplaces()},
                      config::level_8::cluster_from(r.getConfigSetNoted().getConfiguration()),
                      text_from(r.getConfigSetNoted().getNote(), max_note, "note")};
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
  case wire_command::ATTRIBUTES: return attributes_from(r.getAttributes());
  case wire_command::NOTICE_BEGUN: return notice_from(r.getNoticeBegun());
  case wire_command::NOTICE_TURNED: return turned_from(r.getNoticeTurned());
  case wire_command::VOTERS_ELECTED: return voters_from(r.getVotersElected());
  case wire_command::CALENDARS: return calendars_from(r.getCalendars());
  case wire_command::LEASE: return lease_from(r.getLease());
  case wire_command::DENIED: return denied{text_from(r.getDenied(), max_note, "order")};
  case wire_command::LAPSED: return denied{text_from(r.getLapsed(), max_note, "order"), true};
  }
  throw malformed{"unknown command; this cluster has a newer level"};
}

std::optional<node_name> migration_target(const act& a) {
  if (a.action != config::action::stop) return std::nullopt;
  for (const auto& r : a.ifs)
    if (r.kind == relies_on::what::cell && r.resource == a.at.resource && r.node != a.at.node &&
        r.version == log_index{})
      return r.node;
  return std::nullopt;
}

// Below this level, attribute_forms::storage_attribute was an ordinary attribute.
constexpr std::uint32_t first_storage_level = 8;

// This encoding carries some commands and fields in another form:
//
//   late_power_off                                           the failure of fence attempt 0
//   storage_report, ticket_set, fork_report, alert_progress  a single attribute
//   act::migrate_to                                          the precondition that the target has no instance
//   directive::boot                                          the first cause of the command
//   directive::ticket                                        the note
command typed_command(command stored) {
  if (auto* a = std::get_if<act>(&stored.what)) {
    a->migrate_to = migration_target(*a);
  } else if (auto* d = std::get_if<directive>(&stored.what)) {
    if (d->kind == directive_kind::fence && !d->lifted && !stored.from.causes.empty())
      d->boot = stored.from.causes.front();
    d->ticket = ticket_in_note(d->kind, d->note);
  } else if (const auto* failed = std::get_if<fence_failed>(&stored.what)) {
    if (failed->attempt == log_index{}) stored.what = late_power_off{failed->target};
  } else if (auto typed = attribute_forms::command_in(stored.what)) {
    if (!std::holds_alternative<storage_report>(*typed) || stored.from.level >= first_storage_level)
      stored.what = std::move(*typed);
  }
  return stored;
}

} // namespace

result<command> decode(byte_view bytes) {
  return decode_message<wire_command>(bytes, {.max_bytes = max_encoded}, [](wire_command::Reader r) {
    return typed_command({provenance_from(r), body_from(r)});
  });
}

} // namespace troupe::command::level_8
