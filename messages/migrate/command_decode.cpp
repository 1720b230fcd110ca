#include "messages/command/attribute_forms.hpp"
#include "messages/command/command_codec.hpp"
#include "messages/command/command_wire.hpp"
#include "messages/migrate/level_8.hpp"

#include <level_8_command.capnp.h>

namespace troupe::command::level_8 {

using wire_command = wire::level_8_command::Command;

namespace {

// Refuses what only the current encoding can hold.
void check_limits(wire_command::Reader r) {
  if (r.which() > wire_command::LAPSED) throw malformed{"unknown command; this cluster has a newer level"};
  if (r.isDirective()) enum_from(r.getDirective().getKind(), directive_kind::shutdown, "directive");
  if (r.isAttributes()) bounded(r.getAttributes().size(), max_attribute_items, "attributes");
  if (!r.isReport()) return;
  for (auto item : r.getReport().getItems())
    enum_from(item.which(), wire::level_8_command::ReportItem::NOTIFIED, "item of a report");
}

template <class Reader>
config_set config_set_from(Reader r, capnp::Text::Reader note) {
  return {log_index{r.getReplaces()}, config::level_8::cluster_from(r.getConfiguration()),
          text_from(note, max_note, "note")};
}

command command_from(wire_command::Reader r) {
  check_limits(r);
  const auto current = capnp::AnyStruct::Reader(r).as<wire::command::Command>();
  const auto from = binding::read<provenance>(current.getFrom());
  if (r.isConfigSet()) return {from, config_set_from(r.getConfigSet(), {})};
  if (r.isConfigSetNoted()) return {from, config_set_from(r.getConfigSetNoted(), r.getConfigSetNoted().getNote())};
  return {from, body_from(current)};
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

std::string ticket_in_note(directive_kind kind, const std::string& note) {
  auto begin = note.find(' ') + 1;
  auto name = note.substr(begin, note.find(' ', begin) - begin);
  const bool matches = kind == directive_kind::maintenance && note == "ticket " + name + " was taken back";
  return matches ? name : std::string();
}

result<command> decode(byte_view bytes) {
  return decode_message<wire_command>(bytes, {.max_bytes = max_encoded},
                                      [](wire_command::Reader r) { return typed_command(command_from(r)); });
}

} // namespace troupe::command::level_8
