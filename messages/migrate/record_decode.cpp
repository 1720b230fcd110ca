#include "messages/command/attribute_forms.hpp"
#include "messages/command/directive_owners.hpp"
#include "messages/command/record_wire.hpp"
#include "messages/migrate/level_8.hpp"

#include <level_8_state.capnp.h>

namespace troupe::cluster::level_8 {

using wire_entry = wire::level_8_state::Entry;
using wire_snapshot = wire::level_8_state::Snapshot;

namespace {

void read_as_current(wire_entry::Reader e, const canonical::record_sink& sink) {
  canonical::read_record(capnp::AnyStruct::Reader(e).as<wire::state::Entry>(), config::level_8::cluster_from, sink);
}

// Calls `upgrade(key, record)` with what the current decoder reads.
template <class Key, class Upgrade>
void read_and_upgrade(wire_entry::Reader e, Upgrade upgrade) {
  read_as_current(e, [&](const record_view& view) {
    const auto [key, record] = std::get<key_and_record<Key>>(view);
    upgrade(*key, *record);
  });
}

// `since` also held the end of a detachment.
member typed_member(member m, wire::level_8_state::Member::Reader r) {
  if (auto* d = std::get_if<detached>(&m.here)) d->until = stamp_from(r.getSince());
  return m;
}

// All phases shared `flag` and `instead`.
holder typed_holder(holder h, wire::level_8_state::Holder::Reader r) {
  if (auto* s = std::get_if<starting>(&h.now)) s->arriving = r.getFlag();
  if (auto* s = std::get_if<running>(&h.now)) s->to_demote = r.getInstead() == to_wire(config::consequence::demote);
  if (auto* s = std::get_if<failed>(&h.now)) s->demote = r.getFlag();
  if (auto* s = std::get_if<stop_failed>(&h.now)) s->stuck = r.getFlag();
  return h;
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

directive typed_directive(directive d, const directive_key& key) {
  enum_from(key.kind, command::directive_kind::shutdown, "directive");
  d.ticket = command::level_8::ticket_in_note(key.kind, d.note);
  d.origin = command::implied_origin(key.kind, key.subject, d);
  return d;
}

// The wire has the lower 32 bits of it, which last until 2106: the newest such moment that is not after `now`.
std::chrono::sys_seconds moment_from(std::uint32_t low, stamp now) {
  auto newest = std::chrono::floor<std::chrono::seconds>(now);
  return newest - std::chrono::seconds{static_cast<std::uint32_t>(newest.time_since_epoch().count()) - low};
}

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

// `now` is the state's.
void read_entry(wire_entry::Reader e, stamp now, const canonical::record_sink& sink) {
  auto put = [&](const auto& key, const auto& record) { sink(std::pair{&key, &record}); };
  if (e.which() > wire_entry::FAILURES_WITH_PAST) throw malformed{"unknown record; the snapshot is of a newer level"};
  if (e.isAnswer()) enum_from(e.getAnswer().getRefused(), refusal::lapsed, "refusal");
  switch (e.which()) {
  case wire_entry::DEFINITION: {
    auto d = e.getDefinition();
    return put(definition_key{name_from<resource_name>(d.getResource(), "resource"), log_index{d.getDefinedAt()}},
               config::level_8::resource_from(d.getValue()));
  }
  case wire_entry::FAILURES:
  case wire_entry::FAILURES_WITH_PAST: {
    auto f = e.isFailures() ? e.getFailures() : e.getFailuresWithPast().getAll();
    auto bygone = e.isFailures() ? 0 : e.getFailuresWithPast().getBygone();
    if (bygone > f.getCount()) throw malformed{"more failures are bygone than there were"};
    std::optional<std::chrono::sys_seconds> died;
    if (auto at = f.getDiedWithIt(); at != 0) died = moment_from(at, now);
    return put(
        failure_key{name_from<resource_name>(f.getResource(), "resource"), name_from<node_name>(f.getNode(), "node")},
        failures{f.getCount(), stamp_from(f.getLast()), f.getExitCode(),
                 text_from(f.getNote(), command::max_note, "note"), f.getFailedStarts(), died, f.getFailedPromotes(),
                 bygone});
  }
  case wire_entry::MEMBER:
    return read_and_upgrade<member_key>(e, [&](auto& key, auto& m) { put(key, typed_member(m, e.getMember())); });
  case wire_entry::HOLDER:
    return read_and_upgrade<holder_key>(e, [&](auto& key, auto& h) { put(key, typed_holder(h, e.getHolder())); });
  case wire_entry::ATTEMPT:
    return read_and_upgrade<attempt_key>(e, [&](auto& key, auto& a) { put(key, typed_attempt(a)); });
  case wire_entry::DIRECTIVE:
    return read_and_upgrade<directive_key>(e, [&](auto& key, auto& d) { put(key, typed_directive(d, key)); });
  case wire_entry::ATTRIBUTE:
    return read_and_upgrade<attribute_key>(e, [&](auto& key, auto& a) { read_attribute(key, a.value, put); });
  default: return read_as_current(e, sink);
  }
}

} // namespace

result<snapshot_header> decode_entries(byte_view bytes, const entry_sink& sink) {
  return decode_message<wire_snapshot>(bytes, {.max_bytes = max_snapshot}, [&](wire_snapshot::Reader r) {
    snapshot_header header{log_index{r.getIndex()}, stamp_from(r.getNow()), bytes_from<32>(r.getDigest(), "digest")};
    for (auto e : r.getEntries())
      read_entry(e, header.now, [&](const record_view& record) {
        sink({record, log_index{e.getVersion()}, enum_from(e.getWhy(), reason::formation, "reason"),
              log_index{e.getCause()}});
      });
    return header;
  });
}

} // namespace troupe::cluster::level_8
