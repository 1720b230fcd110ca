#include "messages/command/attribute_forms.hpp"
#include "messages/command/directive_owners.hpp"
#include "messages/migrate/command_parts.hpp"
#include "messages/migrate/config_wire.hpp"
#include "messages/migrate/level_8.hpp"

#include <level_8_state.capnp.h>

namespace troupe::cluster::level_8 {

using namespace level_8_parts;
using wire_entry = wire::level_8_state::Entry;
using wire_snapshot = wire::level_8_state::Snapshot;

namespace {

node_name node_from(capnp::Text::Reader text) {
  return name_from<node_name>(text, "node");
}
resource_name resource_from(capnp::Text::Reader text) {
  return name_from<resource_name>(text, "resource");
}

configuration configuration_from(wire::level_8_state::Configuration::Reader r) {
  configuration c{config::level_8::cluster_from(r.getValue()), {}};
  bounded(r.getResources().size(), config::max_resources, "resources");
  for (auto item : r.getResources())
    c.resources[resource_from(item.getResource())] = {
        log_index{item.getDefinedAt()},
        {item.getMax(), item.getNodeMax(), item.getPromotedMax(), item.getPromotedNodeMax()}};
  return c;
}

presence presence_from(wire::level_8_state::Member::Reader r) {
  auto since = stamp_from(r.getSince());
  auto evidence = text_from(r.getEvidence(), command::max_note, "evidence");
  switch (r.getPresence()) {
  case 0: return never_seen{};
  case 1: return joined{};
  case 2: return detached{since};
  case 3: return under_suspicion{since, evidence};
  case 4: return lost{since, evidence};
  case 5: return down{since};
  case 6: return left{since};
  default: throw malformed{"unknown presence"};
  }
}

member member_from(wire::level_8_state::Member::Reader r) {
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
  return m;
}

phase phase_from(wire::level_8_state::Holder::Reader r) {
  switch (r.getPhase()) {
  case 0: return starting{r.getFlag()};
  case 1: return running{r.getFlag(), r.getExitCode(), r.getInstead() == to_wire(config::consequence::demote)};
  case 2: return failed{r.getExitCode(), r.getFlag()};
  case 3:
    return stop_failed{r.getExitCode(), r.getFlag(),
                       enum_from(r.getInstead(), config::consequence::demote, "consequence")};
  case 4: return unknown{};
  default: throw malformed{"unknown phase"};
  }
}

holder holder_from(wire::level_8_state::Holder::Reader r) {
  holder h;
  h.now = phase_from(r);
  h.role = enum_from(r.getRole(), config::role::promoted, "role");
  if (r.getOpenAct() != 0)
    h.open = open_act{log_index{r.getOpenAct()}, enum_from(r.getOpenAction(), config::action::demote, "action"),
                      r.getWithdrawn(), stamp_from(r.getOpenSince())};
  h.definition = log_index{r.getDefinition()};
  h.found = r.getFound();
  h.doubtful = r.getDoubtful();
  return h;
}

attempt attempt_from(wire::level_8_state::Attempt::Reader r) {
  return {log_index{r.getId()},
          log_index{r.getBoot()},
          node_from(r.getExecutor()),
          session_id{r.getSession()},
          r.getLevel(),
          stamp_from(r.getOpenedAt()),
          enum_from(r.getEnded(), attempt::end::executor_lost, "end of an attempt"),
          text_from(r.getNote(), command::max_note, "note")};
}

// The note has a fixed sentence for some ends of an attempt.
attempt typed_attempt(attempt a) {
  const bool executor_lost = a.ended == attempt::end::executor_lost;
  const auto* by_operator = a.ended == attempt::end::proved ? "an operator's word" : "the order was taken back";
  if (a.note != (executor_lost ? "the executor's session is over" : by_operator)) return a;
  a.note.clear();
  a.by_operator = !executor_lost;
  return a;
}

charter charter_from(wire::level_8_state::Charter::Reader r) {
  charter c;
  c.lineage = lineage_id{bytes_from<16>(r.getLineage(), "lineage")};
  c.level = r.getLevel();
  bounded(r.getVoters().size(), config::max_voters, "voters");
  for (auto v : r.getVoters()) c.voters.push_back({node_from(v.getNode()), journal_id{v.getJournal()}});
  bounded(r.getRecentLosses().size(), config::max_nodes * 16, "losses");
  for (auto l : r.getRecentLosses()) c.recent_losses.push_back({node_from(l.getNode()), stamp_from(l.getAt())});
  return c;
}

inventory inventory_from(wire::level_8_state::Inventory::Reader r) {
  inventory i{log_index{r.getBoot()}, {}};
  bounded(r.getPending().size(), config::max_resources, "resources");
  for (auto name : r.getPending()) i.pending.push_back(resource_from(name));
  return i;
}

notices notices_from(wire::level_8_state::Notices::Reader r) {
  notices n;
  n.id = log_index{r.getId()};
  n.operation = enum_from(r.getOperation(), config::action::demote, "operation");
  n.what = planned_from(r.getWhat());
  n.active = places_from(r.getActive());
  n.stage = enum_from(r.getStage(), command::notice_stage::after, "stage");
  bounded(r.getAsked().size(), config::max_nodes, "nodes");
  for (auto a : r.getAsked()) n.asked[node_from(a.getNode())] = session_id{a.getSession()};
  return n;
}

untold untold_from(wire::level_8_state::Untold::Reader r) {
  untold u;
  bounded(r.getGone().size(), config::max_nodes, "nodes");
  for (auto name : r.getGone()) u.gone.push_back(node_from(name));
  return u;
}

directive stored_directive_from(wire::level_8_state::StoredDirective::Reader r) {
  directive d{enum_from(r.getRole(), config::role::promoted, "role"), node_from(r.getTo()),
              text_from(r.getOwner(), command::max_note, "owner"), text_from(r.getNote(), command::max_note, "note"),
              std::nullopt};
  d.ticket = ticket_in_note(static_cast<command::directive_kind>(r.getKind()), d.note);
  d.origin = command::implied_origin(static_cast<command::directive_kind>(r.getKind()),
                                     text_from(r.getSubject(), config::max_name, "subject"), d);
  if (r.getHasExpiry()) d.expires = stamp_from(r.getExpires());
  return d;
}

kept_version kept_version_from(wire::level_8_state::KeptVersion::Reader r) {
  kept_version v;
  if (r.hasWhat()) v.what = std::make_shared<const config::cluster>(config::level_8::cluster_from(r.getWhat()));
  if (r.getHasAt()) v.at = stamp_from(r.getAt());
  v.node = node_from(r.getNode());
  v.user = text_from(r.getUser(), command::max_note, "user");
  v.note = text_from(r.getNote(), command::max_note, "note");
  return v;
}

// The wire has the lower 32 bits of it, which last until 2106: the newest such moment that is not after `now`.
std::chrono::sys_seconds moment_from(std::uint32_t low, stamp now) {
  auto newest = std::chrono::floor<std::chrono::seconds>(now);
  return newest - std::chrono::seconds{static_cast<std::uint32_t>(newest.time_since_epoch().count()) - low};
}

kept_news news_from(wire::level_8_state::News::Reader r) {
  auto* bytes = reinterpret_cast<const std::byte*>(r.getWhat().begin());
  kept_news n{enum_from(r.getKind(), config::alert_event::attribute, "event"),
              {bytes, bytes + r.getWhat().size()},
              {},
              r.getAfterGap()};
  n.rests = r.getRests();
  bounded(r.getActions().size(), command::max_report_items, "actions");
  for (auto a : r.getActions()) n.actions.push_back(enum_from(a, config::action::demote, "action"));
  return n;
}

// Calls `put(key, value)` with the record of this entry; `now` is the state's.
// Calls `put(key, record)` with the record that the attribute stands for, or with the attribute itself.
template <class Put>
void read_attribute(const attribute_key& key, const std::string& text, Put put) {
  auto put_typed = [&](const auto& typed_key) {
    auto record = attribute_forms::record_from(typed_key, text);
    if (record) put(typed_key, *record);
    return record.has_value();
  };
  auto typed = attribute_forms::record_key_of(key);
  if (!typed || !std::visit(put_typed, *typed)) put(key, attribute{text});
}

template <class Put>
void read_entry(wire_entry::Reader e, stamp now, Put put) {
  switch (e.which()) {
  case wire_entry::CONFIGURATION: return put(configuration_key{}, configuration_from(e.getConfiguration()));
  case wire_entry::DEFINITION: {
    auto d = e.getDefinition();
    return put(definition_key{resource_from(d.getResource()), log_index{d.getDefinedAt()}},
               config::level_8::resource_from(d.getValue()));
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
               assignment{places_from(e.getAssignment().getPlaces())});
  case wire_entry::ATTEMPT:
    return put(attempt_key{node_from(e.getAttempt().getTarget())}, typed_attempt(attempt_from(e.getAttempt())));
  case wire_entry::FAILURES:
  case wire_entry::FAILURES_WITH_PAST: {
    auto f = e.isFailures() ? e.getFailures() : e.getFailuresWithPast().getAll();
    auto bygone = e.isFailures() ? 0 : e.getFailuresWithPast().getBygone();
    if (bygone > f.getCount()) throw malformed{"more failures are bygone than there were"};
    std::optional<std::chrono::sys_seconds> died;
    if (auto at = f.getDiedWithIt(); at != 0) died = moment_from(at, now);
    return put(failure_key{resource_from(f.getResource()), node_from(f.getNode())},
               failures{f.getCount(), stamp_from(f.getLast()), f.getExitCode(),
                        text_from(f.getNote(), command::max_note, "note"), f.getFailedStarts(), died,
                        f.getFailedPromotes(), bygone});
  }
  case wire_entry::DIRECTIVE: {
    auto d = e.getDirective();
    return put(directive_key{enum_from(d.getKind(), command::directive_kind::shutdown, "directive"),
                             text_from(d.getSubject(), config::max_name, "subject")},
               stored_directive_from(d));
  }
  case wire_entry::ANSWER: {
    auto a = e.getAnswer();
    return put(
        client_key{client_id{a.getClient()}},
        last_answer{a.getSequence(), {log_index{a.getIndex()}, enum_from(a.getRefused(), refusal::lapsed, "refusal")}});
  }
  case wire_entry::CHARTER: return put(charter_key{}, charter_from(e.getCharter()));
  case wire_entry::ATTRIBUTE: {
    auto a = e.getAttribute();
    return read_attribute({node_from(a.getNode()), enum_from(a.getLasts(), command::lifetime::forever, "lifetime"),
                           text_from(a.getName(), command::max_attribute_name, "attribute")},
                          text_from(a.getValue(), command::max_attribute_value, "value"), put);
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
  return decode_message<wire_snapshot>(bytes, {.max_bytes = max_snapshot}, [&](wire_snapshot::Reader r) {
    snapshot_header header{log_index{r.getIndex()}, stamp_from(r.getNow()), bytes_from<32>(r.getDigest(), "digest")};
    for (auto e : r.getEntries())
      read_entry(e, header.now, [&](const auto& key, const auto& value) {
        sink({std::pair{&key, &value}, log_index{e.getVersion()}, enum_from(e.getWhy(), reason::formation, "reason"),
              log_index{e.getCause()}});
      });
    return header;
  });
}

} // namespace troupe::cluster::level_8
